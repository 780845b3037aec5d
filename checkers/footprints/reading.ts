// The operations with which a footprint sweep records its facts. An episode is one prepared request
// and everything that follows it: a sample without a fault, or a trial with one.

export const FOOTPRINTS = 'footprints';
/** Performs all steps of an action but the last. */
export const PREPARE = 'prepare-request';
/** Returns a `Reading`. Its key is the action. */
export const READ_FOOTPRINT = 'read-footprint';

/** Whether this is the footprint workload of that system. */
export function usesFootprints(
  system: { readonly name: string },
  { name, operations }: { readonly name: string; readonly operations: object },
): boolean {
  return name === `${system.name}-${FOOTPRINTS}` && READ_FOOTPRINT in operations;
}

/** A write as the wire names it, such as `INSERT INTO orders`. */
export type WrittenCall = {
  readonly to: string;
  readonly name: string;
  /** It may also write tables that its name does not show. */
  readonly writesOthers?: true;
};

/**
 * Counts by fact. An effect is `+table`, `-table` or `~table.column`. A detail follows its effect
 * after a space: `by 2`, `to #7`, `status set` or `status=#7`. `#7` stands for a value, which is not stored.
 */
export type Facts = Readonly<Record<string, number>>;

/** By effect and row, how far a number has moved. `#7` stands for the same row throughout a run. */
export type Steps = Readonly<Record<string, Readonly<Record<string, number>>>>;

/** The tables that keep account of a request's amounts. */
export type Entries = {
  /** One of their changed rows holds the amount by which a number of another table moved. */
  readonly withAmount: readonly string[];
  /** The amounts of their new rows cancel out, as in double-entry bookkeeping. */
  readonly balanced: readonly string[];
};

/** A write that another service or a queue has accepted. Numbers stand for fields and values. */
export type Delivery = {
  readonly to: string;
  readonly name: string;
  /** Whether sending it again is harmless without a key, as for a PUT. */
  readonly repetition: 'safe' | 'unsafe' | 'unknown';
  /** Its idempotency key. */
  readonly key?: number;
  /** Differs between a charge and a refund that use the same path. */
  readonly purpose?: number;
  /** The other ids in the write and in its reply, by field. */
  readonly sent: Readonly<Record<string, number>>;
  readonly received: Readonly<Record<string, number>>;
  /** The receiver writes to a database or a further service, where the effect is visible. */
  readonly isForwarded?: true;
};

/** By read, numbers that stand for the fields that differ from those before the request. */
export type ChangedFields = Readonly<Record<string, readonly string[]>>;

export type Response = {
  /** Whether the step's `ok` matched a status below 400. */
  readonly isOk: boolean;
  /** Null without an HTTP response. */
  readonly status: number | null;
  readonly format: 'json' | 'text' | 'empty';
  /** The fields that it has, and numbers that stand for their values. */
  readonly fields: readonly string[];
};

/**
 * - `begin`: starts the episode, before its request.
 * - `first`: follows the request.
 * - `repeat`: follows a repetition of the same request.
 * - `late`: reads the changes again after a wait.
 * - `reads`: performs the action's reads.
 * - `end`: completes the episode.
 */
export type Stage = 'begin' | 'first' | 'late' | 'repeat' | 'reads' | 'end';

/** The part of a reading that the run supplies. */
export type ReadingRequest = {
  /** The id of the episode's request. */
  readonly episode: string;
  readonly stage: Stage;
  /** With `begin`: the action's values as JSON, and its usual writes. */
  readonly variant?: string;
  readonly writes?: readonly WrittenCall[];
  /** With `begin`: performs the action's reads first, which fills caches and shows the old values. */
  readonly readsFirst?: boolean;
  /** With `first` and `repeat`: those during that request. */
  readonly deliveries?: readonly Delivery[];
  /** With `first`, in a trial. A sweep confirms the damage of a tentative one in another run. */
  readonly fault?: {
    readonly id: string;
    readonly effect: string;
    readonly isTentative: boolean;
    /** It only shows whether a write is optional. */
    readonly isProbe?: true;
  };
  /** With `first`: whether the request sent the commit of a transaction with several writes. */
  readonly hasCommitted?: boolean;
  /** With `first`: whether the request sent one of its database writes more often than usual. */
  readonly hasRepeatedWrite?: boolean;
  /** With `end`: whether a transaction of the request has stayed open. */
  readonly hasOpenTransaction?: boolean;
  /** With `end`: whether a new request succeeded before the last repetition and reads. */
  readonly isServing?: boolean;
  /** With `end`: the effects that other runs saw missing from a success. */
  readonly optional?: readonly string[];
};

export type Reading = ReadingRequest & {
  /** With `begin`: the request in words, whether it only reads, and the services that are not observed. */
  readonly request?: string;
  readonly isRead?: boolean;
  readonly ignored?: readonly string[];
  /** Why `facts` may be incomplete. */
  readonly obstacle?: string;
  /** Those since the previous reading. */
  readonly responses?: readonly Response[];
  /** The changes since `begin`. Absent once another episode has begun. */
  readonly facts?: Facts;
  readonly entries?: Entries;
  /** Older histories have none. */
  readonly steps?: Steps;
  /** The status of each read; 0 without a response. */
  readonly statuses?: Readonly<Record<string, number>>;
  /** Only of the reads that worked both times. */
  readonly changed?: ChangedFields;
};
