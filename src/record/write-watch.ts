// Attributes the writes on the wire to the requests in progress.

import { createRealClock, hostMonotonicMs, sleep } from '../base/clock.ts';
import { statementsOf } from '../clients/changes/sql-scope.ts';
import { CLIENT, type HeldCall, mayWrite } from '../runtime/abilities/points.ts';
import { tableOf } from './actions/call.ts';
import type { SeenWrite } from './exchange.ts';

const DATABASES: readonly HeldCall['protocol'][] = ['postgresql', 'mysql', 'mongodb'];
/** A response that does not wait for a write overtakes it within this time. */
const WRITE_DELAY_MS = 40;
/**
 * A write this soon after a response may belong to its request. The time must exceed
 * `WRITE_DELAY_MS`, and each increase attributes more writes of background jobs to requests.
 */
const LATE_MS = 100;
/** Background jobs may keep the database busy forever. */
const SETTLE = { pauseMs: 25, pausesMax: 12 };

type Writes = Map<string, SeenWrite>;

export class WriteWatch {
  /** The keys of the statements that ran while no request was in progress. */
  readonly detached = new Set<string>();
  /** The services that got calls which cannot be decoded, such as encrypted ones. */
  readonly opaque = new Set<string>();
  /** The tables that were read or written. */
  readonly tables = new Set<string>();
  readonly #open = new Set<Writes>();
  #latest: { readonly writes: Writes; readonly endedMs: number } | undefined;
  /** Set if the first occurrence of each statement is delayed. */
  #delayed: Set<string> | undefined;
  #pending = 0;
  #calls = 0;

  /** Returns the function that ends the request. Late writes are still added to its result. */
  begin(): () => ReadonlyMap<string, SeenWrite> {
    const writes: Writes = new Map();
    this.#open.add(writes);
    return () => {
      this.#open.delete(writes);
      this.#latest = { writes, endedMs: hostMonotonicMs() };
      return writes;
    };
  }

  /** Slows the writes of one request, so that those which it does not await are `detached`. */
  async writesOf(send: () => Promise<unknown>): Promise<readonly SeenWrite[]> {
    const end = this.begin();
    this.#delayed = new Set();
    let writes: ReadonlyMap<string, SeenWrite>;
    try {
      await send();
    } finally {
      this.#delayed = undefined;
      writes = end();
    }
    await this.settle();
    return [...writes.values()];
  }

  /** Waits for the database calls that follow a response. */
  async settle(): Promise<void> {
    for (let pauses = 0; pauses < SETTLE.pausesMax; pauses++) {
      const before = this.#calls;
      await sleep(createRealClock(), SETTLE.pauseMs);
      if (this.#calls === before && this.#pending === 0) return;
    }
  }

  /** Lets every call pass. */
  take(call: HeldCall): void {
    const { from, to, name, shape, protocol, writesOthers } = call;
    const isDatabase = from !== CLIENT && DATABASES.includes(protocol);
    if (from !== CLIENT && protocol === 'opaque') this.opaque.add(to);
    const key = `${to} ${name} ${shape}`;
    if (isDatabase) {
      this.#calls++;
      this.tables.add(tableOf(name));
    } else if (from !== CLIENT && (mayWrite(call) || protocol === 'opaque'))
      this.#attribute({ key, to, name, isSole: this.#open.size === 1, isOutside: true });

    if (!isDatabase || !mayWrite(call) || (!writesOthers && statementsOf([name]).length === 0))
      return void call.send(false, () => undefined);
    const send = (): void => {
      this.#attribute({
        key,
        to,
        name,
        isSole: this.#open.size === 1,
        ...(writesOthers && { writesOthers }),
      });
      call.send(false, () => this.#pending--);
    };
    this.#pending++;
    if (this.#delayed?.has(key) === false) void sleep(createRealClock(), WRITE_DELAY_MS).then(send);
    else send();
    this.#delayed?.add(key);
  }

  #attribute(write: SeenWrite): void {
    const latest = this.#latest;
    for (const writes of this.#open)
      if (!writes.get(write.key)?.isSole) writes.set(write.key, write);
    // The statements of the start, such as seeds, say nothing about later ones.
    if (latest === undefined) return;
    if (this.#open.size === 0) this.detached.add(write.key);
    if (hostMonotonicMs() - latest.endedMs < LATE_MS && !latest.writes.has(write.key))
      latest.writes.set(write.key, { ...write, isSole: false, isLate: true });
  }

  /** Call this before a new stack starts. */
  reset(): void {
    this.#latest = undefined;
    this.#pending = 0;
  }
}
