// What clients of several workloads take and give: locks, transactions, registers, queues and
// counters.

import type { Answer, Call } from '../src/system/outcome.ts';

/** The result of acquiring or extending a lock: `{}` if it has no token and no lease. */
export interface Grant {
  /** A fencing token that increases with every grant, so that stale writes can be detected. */
  readonly token?: number;
  /** The remaining duration of the lease, unless it is extended. */
  readonly leaseMs?: number;
}

/** Identifies a lock request. Each request has a unique owner name. */
export interface LockOwner {
  readonly owner: string;
}

/** A lock request that may have to wait. */
export interface LockRequest extends LockOwner {
  /** If true, wait for the lock until the call times out. If false, fail if the lock is held. */
  readonly wait: boolean;
}

/** A request to acquire or release one permit of a semaphore. */
export interface PermitOwner extends LockOwner {
  /** How many permits the semaphore has. */
  readonly permits: number;
}

/** The position from which a watch resumes, such as a revision, an offset or a token. */
export type Place = number | string;

/** A read of a list or a register. */
export type Read = readonly ['r', key: string, null];
/** An append to a list. */
export type Append = readonly ['append', key: string, element: number];
/** A write to a register. */
export type Write = readonly ['w', key: string, value: number];

/** Transactions that read and write registers. */
export interface RegisterTransactions {
  /**
   * Executes the operations in order, in one transaction. Returns them with each read's null
   * replaced by the key's value (null if unset). Returns `fail` if the transaction rolled back.
   */
  txn(
    operations: readonly (Read | Write)[],
    call: Call,
  ): Answer<readonly (readonly ['r', key: string, value: number | null] | Write)[]>;
}

/** Registers that support only reads and writes. */
export interface PlainRegisters {
  /** Returns the value on the client's node, or null if the key is unset. */
  read(key: string, call: Call): Answer<number | null>;
  write(key: string, value: number, call: Call): Answer<void>;
}

/** Queues. Each element is enqueued only once. */
export interface Queues {
  enqueue(key: string, element: number, call: Call): Answer<void>;
  /** Removes and returns an element, or returns null if the queue is empty. */
  dequeue(key: string, call: Call): Answer<number | null>;
}

/** An eventually consistent counter that any node can add to. */
export interface SharedCounter {
  add(amount: number, call: Call): Answer<void>;
  read(call: Call): Answer<number>;
}
