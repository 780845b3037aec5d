// What a client provides for each workload: one function for each operation, as plain as it can be.
//
// Arguments are the key, where the operation concerns one, then the value, where it takes one, then
// the call. A function returns or promises the result itself, or `ok`, `fail` or `info` of
// src/system/outcome.ts. Values that are written are unique whole numbers, and must be read as what was
// written: 5, not '5'.

import type { Answer, Call } from '../src/system/outcome.ts';
import type {
  Append,
  Grant,
  LockOwner,
  LockRequest,
  PermitOwner,
  Place,
  PlainRegisters,
  Queues,
  Read,
  RegisterTransactions,
  SharedCounter,
} from './client-parts.ts';
import type { FileOperations } from './file-operations.ts';
import type { Jobs } from './job-types.ts';
import type { JsonKvOperations } from './json-kv-types.ts';
import type { OperationShape } from './workload.ts';

/** The functions that a client implements for each workload. */
export interface WorkloadClients {
  register: {
    /** Returns the key's value, or null if it is unset. */
    read(key: string, call: Call): Answer<number | null>;
    write(key: string, value: number, call: Call): Answer<void>;
    /**
     * Atomically sets the key to `to` if its value is `from` (null means unset). Otherwise returns
     * `fail('precondition')`. If this function is omitted, the workload skips compare-and-set.
     */
    cas?(key: string, change: readonly [from: number | null, to: number], call: Call): Answer<void>;
  };

  eventual: PlainRegisters;

  'bounded-staleness': PlainRegisters;

  caching: PlainRegisters & {
    /**
     * Lists each fetch of the key from the backing store: who fetched it, and when, in milliseconds
     * on one clock per fetcher. Fetches by the same fetcher must be at least `leaseMs` apart.
     */
    fetches?(
      key: string,
      call: Call,
    ): Answer<{
      readonly leaseMs: number;
      readonly fetches: readonly (readonly [by: string, at: number])[];
    }>;
  };

  searching: {
    /** Logs a line from `source` that contains the key as a word. */
    log(
      key: string,
      line: { readonly source: string; readonly id: number },
      call: Call,
    ): Answer<void>;
    /** Deletes the line, even if it has not arrived yet. */
    delete(
      key: string,
      line: { readonly source: string; readonly id: number },
      call: Call,
    ): Answer<void>;
    /** Returns the lines that contain this word, with each source's lines in logging order. */
    search(key: string, call: Call): Answer<readonly (readonly [source: string, id: number])[]>;
  };

  rebalancing: PlainRegisters & {
    /** Adds a node selected by `draw` and returns its name, or `fail` if none can join. */
    join(draw: number, call: Call): Answer<string>;
    /** Removes a node selected by `draw` and returns its name, or `fail` if none can leave. */
    leave(draw: number, call: Call): Answer<string>;
    /** Returns key ownership as the client's node sees it. Every change increases `version`. */
    owners(call: Call): Answer<{
      readonly version: number;
      /** Whether key ranges are still being transferred to these owners. */
      readonly isMoving: boolean;
      /** For each key range, the nodes that store it. */
      readonly owners: readonly (readonly string[])[];
      /** The maximum number of ranges per node. Omit it if there is no such guarantee. */
      readonly most?: number;
    }>;
  };

  balancing: {
    /** Returns the number and the node that handled it, or `fail` if no node did. */
    request(number: number, call: Call): Answer<{ readonly value: number; readonly by: string }>;
    /** Stops sending requests to a node selected by `draw`, and returns its name. */
    drain?(draw: number, call: Call): Answer<string>;
    /** Resumes sending requests to a drained node. */
    restore?(draw: number, call: Call): Answer<string>;
    /** Returns a balancer's counters since it started. Omitted fields are not checked. */
    tally?(call: Call): Answer<{
      /** Identifies this incarnation of the balancer. It must change when the counters reset. */
      readonly life: string;
      readonly requests?: number;
      readonly retries?: number;
      /** The retry budget: `percent` retries per 100 requests, plus `reserve`. */
      readonly percent?: number;
      readonly reserve?: number;
      /** `exact`: each share is off by less than one request. `drawn`: shares are random. */
      readonly fairness?: 'exact' | 'drawn' | null;
      /** For each node, how often it was chosen and how often it should have been. */
      readonly shares?: Readonly<Record<string, readonly [chosen: number, fair: number]>>;
      /** Like `shares`, but since the set of eligible nodes last changed. */
      readonly sharesSinceChange?: Readonly<
        Record<string, readonly [chosen: number, fair: number]>
      >;
      /** For each node, the number of outstanding requests. */
      readonly open?: Readonly<Record<string, number>>;
      /** For each node, the number of waiting requests that the node itself reports. */
      readonly waiting?: Readonly<Record<string, number>>;
    }>;
  };

  'list-append': {
    /**
     * Executes the operations in order, in one transaction. Returns them with each read's null
     * replaced by the list's elements in order (null if there is no list). Returns `fail` if the
     * transaction rolled back.
     */
    txn(
      operations: readonly (Read | Append)[],
      call: Call,
    ): Answer<readonly (readonly ['r', key: string, list: readonly number[] | null] | Append)[]>;
  };

  'rw-register': RegisterTransactions;

  'write-skew': RegisterTransactions;

  bank: {
    /**
     * Returns the balances of these accounts from one snapshot. An untouched account has the
     * balance `opening`.
     */
    read(
      request: { readonly accounts: readonly string[]; readonly opening: number },
      call: Call,
    ): Answer<Readonly<Record<string, number>>>;
    /**
     * Transfers the amount in one transaction. If `opening` is set, it is every account's initial
     * balance, and a transfer with insufficient funds must return `fail`. Otherwise accounts start
     * at 10 and may become negative.
     */
    transfer(
      request: {
        readonly from: string;
        readonly to: string;
        readonly amount: number;
        readonly opening?: number;
      },
      call: Call,
    ): Answer<void>;
  };

  'atomic-commit': {
    /** Stores the id at each participant in one transaction. Returns `fail` if it aborted. */
    transact(
      request: { readonly id: string; readonly participants: readonly string[] },
      call: Call,
    ): Answer<void>;
    /** Returns the ids stored at each participant, from one snapshot. */
    read(
      request: { readonly participants: readonly string[] },
      call: Call,
    ): Answer<Readonly<Record<string, readonly string[]>>>;
    /** Returns one participant's data and its record of each transaction, by id. */
    inspect(
      request: { readonly participant: string },
      call: Call,
    ): Answer<{
      readonly participant: string;
      readonly applied: readonly string[];
      readonly decisions: Readonly<Record<string, 'committed' | 'aborted' | 'in-doubt'>>;
    }>;
  };

  saga: {
    /** Accepts an order for amounts at several places. Each place starts with 50. */
    order(
      request: { readonly id: string; readonly takes: Readonly<Record<string, number>> },
      call: Call,
    ): Answer<void>;
    /** Returns, from one snapshot, the amount left at a place and what each order took. */
    look(
      request: { readonly place: string },
      call: Call,
    ): Answer<{
      readonly place: string;
      readonly left: number;
      readonly taken: Readonly<Record<string, number>>;
    }>;
    /** Returns the outcome of each order. */
    outcomes(call: Call): Answer<Readonly<Record<string, 'open' | 'completed' | 'cancelled'>>>;
  };

  jobs: Jobs;

  lock: {
    /** Acquires the lock. Returns `fail('held')` if another owner holds it, even after any wait. */
    acquire(key: string, request: LockRequest, call: Call): Answer<Grant>;
    /** Extends the lease. Returns `fail` if the owner no longer holds the lock. */
    extend?(key: string, request: LockOwner, call: Call): Answer<Grant>;
    /** Releases the lock. Returns `fail` if the owner does not hold it. */
    release(key: string, request: LockOwner, call: Call): Answer<void>;
    /** Returns the current holder, or null if the lock is free. */
    holder?(key: string, call: Call): Answer<LockOwner | null>;
  };

  'fenced-register': {
    /** Acquires the lock. Returns `fail('held')` if another owner holds it, even after any wait. */
    acquire(
      key: string,
      request: LockRequest,
      call: Call,
    ): Answer<Grant & { readonly token: number }>;
    release(key: string, request: LockOwner, call: Call): Answer<void>;
    /** Writes to the protected resource. Returns `fail` if it has seen a newer token. */
    write(
      key: string,
      request: { readonly token: number; readonly value: string },
      call: Call,
    ): Answer<void>;
    /** Returns the last value written and its token, or null if nothing was written. */
    read(
      key: string,
      call: Call,
    ): Answer<{ readonly token: number; readonly value: string } | null>;
  };

  'lock-queue': {
    /** Joins the lock's queue and returns immediately. */
    enqueue(key: string, request: LockOwner, call: Call): Answer<void>;
    /** Waits until the owner holds the lock. Returns `fail('queued')` if it is still waiting. */
    await(key: string, request: LockOwner, call: Call): Answer<Grant>;
    release(key: string, request: LockOwner, call: Call): Answer<void>;
  };

  lease: {
    /** Acquires the lock. Returns `fail('held')` if another owner holds it, even after any wait. */
    acquire(
      key: string,
      request: LockRequest,
      call: Call,
    ): Answer<Grant & { readonly leaseMs: number }>;
    /** Renews the lease. Returns `fail` if it has expired. */
    extend(
      key: string,
      request: LockOwner,
      call: Call,
    ): Answer<Grant & { readonly leaseMs: number }>;
    release(key: string, request: LockOwner, call: Call): Answer<void>;
  };

  set: {
    add(key: string, element: number, call: Call): Answer<void>;
    /** All elements of the set, in any order. */
    read(key: string, call: Call): Answer<readonly number[]>;
  };

  counter: {
    /** Adds an amount from 1 to 5. */
    add(key: string, amount: number, call: Call): Answer<void>;
    /** Returns the total. A new counter is 0. */
    read(key: string, call: Call): Answer<number>;
  };

  'unique-ids': {
    generate(call: Call): Answer<number | string>;
  };

  /** First in, first out. */
  queue: Queues;

  /** Elements may be dequeued in any order. */
  'total-queue': Queues;

  append: {
    append(key: string, element: number, call: Call): Answer<void>;
    /** Returns the list's elements in order. Returns an empty list or null if there are none. */
    read(key: string, call: Call): Answer<readonly number[] | null>;
  };

  semaphore: {
    /** Acquires one permit. Returns `fail('held')` if all are taken, even after any wait. */
    acquire(key: string, request: LockRequest & PermitOwner, call: Call): Answer<Grant>;
    /** Releases the permit. Returns `fail` if the owner has none. */
    release(key: string, request: PermitOwner, call: Call): Answer<void>;
  };

  watch: {
    write(key: string, value: number, call: Call): Answer<void>;
    /**
     * Returns every value written since `place` (null means the start), in order, and the position
     * that the next call resumes from. Waits for at least one value; if none arrives in time,
     * `events` is empty.
     */
    watch(
      key: string,
      place: Place | null,
      call: Call,
    ): Answer<{ readonly events: readonly number[]; readonly next: Place | null }>;
  };

  echo: {
    /** Returns the message unchanged. */
    echo(message: { readonly text: string }, call: Call): Answer<{ readonly text: string }>;
  };

  broadcast: {
    /** Sends the message to one node, which must propagate it to all others. */
    broadcast(message: number, call: Call): Answer<void>;
    /** Returns all messages that the node has received, in any order. */
    read(call: Call): Answer<readonly number[]>;
  };

  'g-set': {
    add(element: number, call: Call): Answer<void>;
    /** All elements that the node knows, in any order. */
    read(call: Call): Answer<readonly number[]>;
  };

  /** A grow-only counter: amounts are never negative. */
  'g-counter': SharedCounter;

  'pn-counter': SharedCounter;

  /** Each client is both a producer and a consumer with its own consumer group. */
  kafka: {
    /** Appends the message and returns its offset. */
    send(key: string, message: number, call: Call): Answer<number>;
    /**
     * Sets the logs that `poll` reads, starting after the committed offsets or at the beginning.
     * Returns the last committed offset of each key, or null for a key that has none.
     */
    assign(
      request: { readonly keys: readonly string[]; readonly from: 'committed' | 'start' },
      call: Call,
    ): Answer<Readonly<Record<string, number | null>>>;
    /**
     * Shares these logs with all other subscribers. `poll` then reads the logs assigned to this
     * client, resuming where the other subscribers stopped.
     */
    subscribe?(keys: readonly string[], call: Call): Answer<void>;
    /**
     * Commits the last offsets returned by the previous poll, then returns the next messages. The
     * result is empty if there are no new messages or no assigned logs.
     */
    poll(
      call: Call,
    ): Answer<Readonly<Record<string, readonly (readonly [offset: number, message: number])[]>>>;
  };

  files: FileOperations;

  'json-kv': JsonKvOperations;
}

/**
 * The shapes of a workload's operations, as its functions have them: a table that says otherwise
 * does not compile.
 */
export type OperationsOf<Name extends keyof WorkloadClients> = {
  readonly [F in keyof WorkloadClients[Name]]-?: OperationShape &
    ShapeOf<NonNullable<WorkloadClients[Name][F]>> &
    (undefined extends WorkloadClients[Name][F]
      ? { readonly optional: true }
      : { readonly optional?: never });
};

type ShapeOf<Performed> = Performed extends (...args: infer Args) => infer Result
  ? {
      readonly key: Args extends [string, ...unknown[]] ? true : false;
      readonly takes: Args extends [string, Call] | [Call] ? null : string;
      readonly gives: Answer<void> extends Result ? null : string;
    }
  : never;
