// The statuses of a command or a campaign's cell, and how each one counts.

/** From worst to best. `harness` and `not-run` are for cells that have no outcome. */
const countsAs = {
  invalid: 'invalid',
  missed: 'invalid',
  fixed: 'invalid',
  harness: 'harness',
  unknown: 'unknown',
  'not-run': 'unknown',
  known: 'valid',
  found: 'valid',
  valid: 'valid',
} as const;

export type Status = keyof typeof countsAs;

/** From worst to best. */
export const statuses = Object.keys(countsAs) as readonly Status[];

export function gateOf<S extends Status>(status: S): (typeof countsAs)[S] {
  return countsAs[status];
}

/** Items with the same status keep their order. */
export function worstFirst<T>(items: readonly T[], statusOf: (item: T) => Status): T[] {
  return items.toSorted((a, b) => statuses.indexOf(statusOf(a)) - statuses.indexOf(statusOf(b)));
}
