// What a mistake is made of, and what it may be about.

/** What is got wrong; the same names for every system. */
export type Group = 'late-message' | 'unexercised' | 'unsynced' | 'leader-changes';

export interface Mistake {
  /** Says nothing of what it is; never given to another mistake. */
  readonly id: string;
  /** The system that is searched. */
  readonly system: string;
  readonly group: Group;
  /** Below `systems/`. */
  readonly file: string;
  /** Occurs exactly once in the file. */
  readonly from: string;
  /** What stands there instead. */
  readonly to: string;
  /** The promise that breaks, and how it comes to that. */
  readonly breaks: string;
}
