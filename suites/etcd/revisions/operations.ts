// The requests and results of the `revisions` workload. The key of an operation is a directory,
// and the keys below are relative to it.

/**
 * The workload compacts only up to a deletion of this key. While the key exists, no revision since
 * its last change can have been compacted, which a transaction can test.
 */
export const GUARD_KEY = 'guard';

/** The codes of a `fail`. With the first two, etcd rejected the revision in the request. */
export const COMPACTED = 'compacted';
export const FUTURE = 'future';
export const NOT_OFFERED = 'not-offered';

/** By key: a value that is unique in the run, or null for a deletion. */
export type Changes = Readonly<Record<string, number | null>>;
export type Change = {
  readonly key: string;
  readonly value: number | null;
  readonly revision: number;
};
/** The latest put of each key that exists. */
export type Snapshot = readonly Change[];

/** `at` is an earlier revision that the transaction also reads. */
export type WriteRequest = { readonly changes: Changes; readonly at?: number };
export type WriteResult = {
  readonly revision: number;
  /** Omits the deletions of keys that did not exist. */
  readonly changes: Changes;
  readonly before: Snapshot;
  /** The keys at the revision `at`, unless the transaction skipped that read. */
  readonly snapshot?: Snapshot;
};

/** The request of a read, watch or compaction. Without `at`, it is for the current revision. */
export type RevisionRequest = { readonly at?: number };
export type ReadResult = { readonly revision: number; readonly snapshot: Snapshot };

export type WatchResponse = {
  readonly events: readonly Change[];
  /** The revision of a progress notification. */
  readonly progress: number | null;
};
export type WatchResult = {
  /** The first revision that the watch has to deliver. */
  readonly from: number;
  readonly responses: readonly WatchResponse[];
  /** The revision of the compaction for which etcd cancelled the watch. */
  readonly compacted?: number;
  /** Set if a final watch did not catch up, although its member had just served a read. */
  readonly stalled?: true;
};
