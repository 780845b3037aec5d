// How a client reads the data of one node, without involving the others.

import type { Json } from '../base/json.ts';

/** Declares how a client reads the copy of the data on its home node. */
export interface CopyReads {
  /** The workloads whose reads return the home node's own copy if `call.onHome` is set. */
  readonly read?: readonly string[];
  /** Whether the client has the function `copyDigest`. */
  readonly digest?: boolean;
}

/** The name of the client's function, and the `f` of its invocations. */
export const COPY_DIGEST = 'copyDigest';

/** The `OperationShape` of that function. */
export const digestShape = {
  summary: "returns a digest of the home node's data",
  key: false,
  takes: null,
  gives: 'a JSON value other than null',
  fits: (value: Json): boolean => value !== null,
  idempotent: true,
} as const;

interface Shape {
  readonly takes: string | null;
  readonly idempotent?: boolean;
  readonly repeats?: unknown;
}

/** The operation that can read a copy. Null if the workload has none, as for a queue or a lock. */
export function copyOperationOf({
  read,
  txn,
}: Readonly<Record<string, Shape>>): 'read' | 'txn' | null {
  if (read?.idempotent === true && read.takes === null) return 'read';
  return txn?.repeats === 'steps' ? 'txn' : null;
}
