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
import type { OperationShape } from './workload.ts';

/** By workload: the functions of its clients. */
export interface WorkloadClients {
  register: {
    /** The value of the key; null where it has none. */
    read(key: string, call: Call): Answer<number | null>;
    write(key: string, value: number, call: Call): Answer<void>;
    /**
     * Sets the key to `to` if it holds `from` (null: if it has no value), at one stroke. Else
     * `fail('precondition')`. Without this function it is left out.
     */
    cas?(key: string, change: readonly [from: number | null, to: number], call: Call): Answer<void>;
  };

  eventual: PlainRegisters;

  'bounded-staleness': PlainRegisters;

  caching: PlainRegisters & {
    /**
     * Each fetch of the key's value from behind the caches: for whom, and when, in milliseconds on
     * one clock for each of them. For one there are not two within `leaseMs`.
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
    /** Logs a line of the source that has the key among its words. */
    log(
      key: string,
      line: { readonly source: string; readonly id: number },
      call: Call,
    ): Answer<void>;
    /** Deletes it, whether or not it is there yet. */
    delete(
      key: string,
      line: { readonly source: string; readonly id: number },
      call: Call,
    ): Answer<void>;
    /** The lines with this word; those of one source in the order in which they were logged. */
    search(key: string, call: Call): Answer<readonly (readonly [source: string, id: number])[]>;
  };

  rebalancing: PlainRegisters & {
    /** Has a node join that the number draws, and gives its name; `fail` where none can. */
    join(draw: number, call: Call): Answer<string>;
    /** Has a node leave that the number draws, and gives its name; `fail` where none can. */
    leave(draw: number, call: Call): Answer<string>;
    /** Who keeps what, as the client's node knows it; `version` grows with every change. */
    owners(call: Call): Answer<{
      readonly version: number;
      /** Ranges of keys are still on their way to these owners. */
      readonly isMoving: boolean;
      /** By range of keys the nodes that keep it. */
      readonly owners: readonly (readonly string[])[];
      /** Ranges that a node may have; absent where nothing is promised. */
      readonly most?: number;
    }>;
  };

  balancing: {
    /** Gives the number back, and who has done it; `fail` where nobody did. */
    request(number: number, call: Call): Answer<{ readonly value: number; readonly by: string }>;
    /** Has a node that the number draws take no more requests, and gives its name. */
    drain?(draw: number, call: Call): Answer<string>;
    /** Has it take requests again. */
    restore?(draw: number, call: Call): Answer<string>;
    /** What a balancer has done since it started; what is absent is not judged. */
    tally?(call: Call): Answer<{
      /** Other than that of any balancer that counts from zero. */
      readonly life: string;
      readonly requests?: number;
      readonly retries?: number;
      /** Retries that are allowed: so many for 100 requests, and so many more. */
      readonly percent?: number;
      readonly reserve?: number;
      /** Shares are right to less than one turn, or as right as chance has it. */
      readonly fairness?: 'exact' | 'drawn' | null;
      /** By node how often it was chosen, and how often it should have been. */
      readonly shares?: Readonly<Record<string, readonly [chosen: number, fair: number]>>;
      /** The same, since there were other nodes to choose from. */
      readonly sharesSinceChange?: Readonly<
        Record<string, readonly [chosen: number, fair: number]>
      >;
      /** By node how many requests it has not answered yet. */
      readonly open?: Readonly<Record<string, number>>;
      /** By node how many it says that it has to do. */
      readonly waiting?: Readonly<Record<string, number>>;
    }>;
  };

  'list-append': {
    /**
     * Does all of it in one transaction, in this order, and gives it back with what the reads found
     * in place of their null: all elements of the list in their order, null where there is none.
     * `fail` where it was rolled back.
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
     * The balance of each of these accounts, all of one moment. An account that was never touched
     * holds `opening`.
     */
    read(
      request: { readonly accounts: readonly string[]; readonly opening: number },
      call: Call,
    ): Answer<Readonly<Record<string, number>>>;
    /**
     * Moves the amount in one transaction. With `opening`, which every account held in the
     * beginning, balances must not fall below zero: `fail` where there is not enough. Without it
     * they may, and all accounts began with 10.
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
    /** Leaves the id at each of the participants, in one transaction; `fail` where it aborted. */
    transact(
      request: { readonly id: string; readonly participants: readonly string[] },
      call: Call,
    ): Answer<void>;
    /** By participant the ids that are there, all of one moment. */
    read(
      request: { readonly participants: readonly string[] },
      call: Call,
    ): Answer<Readonly<Record<string, readonly string[]>>>;
    /** What one participant holds, and what it remembers of transactions, by id. */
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
    /** Accepts an order for amounts at several places, each of which begins with 50. */
    order(
      request: { readonly id: string; readonly takes: Readonly<Record<string, number>> },
      call: Call,
    ): Answer<void>;
    /** What is left at a place, and what was taken for which order, of one moment. */
    look(
      request: { readonly place: string },
      call: Call,
    ): Answer<{
      readonly place: string;
      readonly left: number;
      readonly taken: Readonly<Record<string, number>>;
    }>;
    /** How each order has ended. */
    outcomes(call: Call): Answer<Readonly<Record<string, 'open' | 'completed' | 'cancelled'>>>;
  };

  jobs: Jobs;

  lock: {
    /** `fail('held')` where the lock is held by another one, still or all the time. */
    acquire(key: string, request: LockRequest, call: Call): Answer<Grant>;
    /** Makes the grant last longer; `fail` where it is no longer the owner's. */
    extend?(key: string, request: LockOwner, call: Call): Answer<Grant>;
    /** Gives the lock back; `fail` where it is not the owner's. */
    release(key: string, request: LockOwner, call: Call): Answer<void>;
    /** Who holds the lock; null where nobody does. */
    holder?(key: string, call: Call): Answer<LockOwner | null>;
  };

  'fenced-register': {
    /** `fail('held')` where the lock is held by another one, still or all the time. */
    acquire(
      key: string,
      request: LockRequest,
      call: Call,
    ): Answer<Grant & { readonly token: number }>;
    release(key: string, request: LockOwner, call: Call): Answer<void>;
    /** Writes to what the lock protects; `fail` where a newer token was seen there. */
    write(
      key: string,
      request: { readonly token: number; readonly value: string },
      call: Call,
    ): Answer<void>;
    /** What was written last, and under which token; null where nothing was. */
    read(
      key: string,
      call: Call,
    ): Answer<{ readonly token: number; readonly value: string } | null>;
  };

  'lock-queue': {
    /** Queues up for the lock, and returns at once. */
    enqueue(key: string, request: LockOwner, call: Call): Answer<void>;
    /** Waits until the lock is the owner's; `fail('queued')` where it still is not. */
    await(key: string, request: LockOwner, call: Call): Answer<Grant>;
    release(key: string, request: LockOwner, call: Call): Answer<void>;
  };

  lease: {
    /** `fail('held')` where the lock is held by another one, still or all the time. */
    acquire(
      key: string,
      request: LockRequest,
      call: Call,
    ): Answer<Grant & { readonly leaseMs: number }>;
    /** Makes the lease begin anew; `fail` where it has run out. */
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
    /** Adds 1 to 5. */
    add(key: string, amount: number, call: Call): Answer<void>;
    /** A counter to which nothing was added is 0. */
    read(key: string, call: Call): Answer<number>;
  };

  'unique-ids': {
    generate(call: Call): Answer<number | string>;
  };

  /** First in, first out. */
  queue: Queues;

  /** In any order. */
  'total-queue': Queues;

  append: {
    append(key: string, element: number, call: Call): Answer<void>;
    /** All elements of the list in their order; empty or null where there is none. */
    read(key: string, call: Call): Answer<readonly number[] | null>;
  };

  semaphore: {
    /** Takes one permit; `fail('held')` where all are taken, still or all the time. */
    acquire(key: string, request: LockRequest & PermitOwner, call: Call): Answer<Grant>;
    /** Gives the permit back; `fail` where the owner has none. */
    release(key: string, request: PermitOwner, call: Call): Answer<void>;
  };

  watch: {
    write(key: string, value: number, call: Call): Answer<void>;
    /**
     * The values that were written since `place` (null: since the start), every one of them and in
     * order, and where to go on: a later call gets that as its place. Waits until there are any;
     * where none come in time, `events` is empty.
     */
    watch(
      key: string,
      place: Place | null,
      call: Call,
    ): Answer<{ readonly events: readonly number[]; readonly next: Place | null }>;
  };

  echo: {
    /** Gives the same back. */
    echo(message: { readonly text: string }, call: Call): Answer<{ readonly text: string }>;
  };

  broadcast: {
    /** Tells it to one node; all others have to hear of it. */
    broadcast(message: number, call: Call): Answer<void>;
    /** All messages that the node has heard of, in any order. */
    read(call: Call): Answer<readonly number[]>;
  };

  'g-set': {
    add(element: number, call: Call): Answer<void>;
    /** All elements that the node knows, in any order. */
    read(call: Call): Answer<readonly number[]>;
  };

  /** What is added is never below 0. */
  'g-counter': SharedCounter;

  'pn-counter': SharedCounter;

  /** Each client is a producer, and a consumer that is a group of its own. */
  kafka: {
    /** Gives the offset of the message. */
    send(key: string, message: number, call: Call): Answer<number>;
    /**
     * What `poll` goes through from now on, and from where: behind what was committed, or from the
     * start. Gives the offset that was committed last for each key, null where there is none.
     */
    assign(
      request: { readonly keys: readonly string[]; readonly from: 'committed' | 'start' },
      call: Call,
    ): Answer<Readonly<Record<string, number | null>>>;
    /**
     * Shares these logs with all others who have subscribed: `poll` goes through those that fall to
     * it, and goes on where the others are done.
     */
    subscribe?(keys: readonly string[], call: Call): Answer<void>;
    /**
     * Commits the last offsets that the poll before it gave, then gives what comes next; nothing
     * where there is nothing new, or nothing was assigned.
     */
    poll(
      call: Call,
    ): Answer<Readonly<Record<string, readonly (readonly [offset: number, message: number])[]>>>;
  };

  files: FileOperations;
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
