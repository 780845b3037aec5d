// What clients of several workloads take and give: locks, transactions, registers, queues and
// counters.

import type { Answer, Call } from '../src/system/outcome.ts';

/** What a lock tells of itself when it is granted or extended: `{}` where it has neither. */
export interface Grant {
  /** Grows with every grant of the lock: what makes writes under an older grant known as such. */
  readonly token?: number;
  /** How long the grant lasts from now on, unless it is extended. */
  readonly leaseMs?: number;
}

/** A request for a lock. Its name is used for this one request, and never again. */
export interface LockOwner {
  readonly owner: string;
}

/** A request for a lock that may have to wait. */
export interface LockRequest extends LockOwner {
  /** Wait for one's turn, for as long as the call lasts; else be refused where the lock is held. */
  readonly wait: boolean;
}

/** A request for one permit of a semaphore, or its return. */
export interface PermitOwner extends LockOwner {
  /** How many permits the semaphore has. */
  readonly permits: number;
}

/** Where a watch may go on: a revision, an offset, a token; whatever the system has. */
export type Place = number | string;

/** A list or a register to be read. */
export type Read = readonly ['r', key: string, null];
/** A list to be appended to. */
export type Append = readonly ['append', key: string, element: number];
/** A register to be written. */
export type Write = readonly ['w', key: string, value: number];

/** Transactions that read and write registers. */
export interface RegisterTransactions {
  /**
   * Does all of it in one transaction, in this order, and gives it back with what the reads found
   * in place of their null: the value of the key, null where it has none. `fail` where it was
   * rolled back.
   */
  txn(
    operations: readonly (Read | Write)[],
    call: Call,
  ): Answer<readonly (readonly ['r', key: string, value: number | null] | Write)[]>;
}

/** Registers that are only read and written. */
export interface PlainRegisters {
  /** The value that the client's node holds, null where the key has none. */
  read(key: string, call: Call): Answer<number | null>;
  write(key: string, value: number, call: Call): Answer<void>;
}

/** Queues; an element is put into one once. */
export interface Queues {
  enqueue(key: string, element: number, call: Call): Answer<void>;
  /** Takes an element out; null where the queue is empty. */
  dequeue(key: string, call: Call): Answer<number | null>;
}

/** A counter to which any node adds, and on which all come to agree. */
export interface SharedCounter {
  add(amount: number, call: Call): Answer<void>;
  read(call: Call): Answer<number>;
}
