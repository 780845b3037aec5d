// Decides when a runtime may release what it keeps for a retired client. Every indeterminate result
// retires a client, so an overnight run has tens of thousands.

import type { Op } from '../../history/types.ts';
import type { ForgetClients } from '../../runtime/abilities/forget-clients.ts';

/** A client is kept for at least this long, because its last messages may still be under way. */
const KEPT_NS = 60e9;
/** A client that sent anything within this time is still in use, for example by a shared pool. */
const IDLE_NS = 30e9;

export class RetiredClients {
  readonly #forget: ForgetClients;
  readonly #batchMin: number;
  #older = new Set<string>();
  #newer = new Set<string>();
  #newerSince = 0;

  /** Clients are forgotten in batches of at least `batchMin`. */
  constructor(forget: ForgetClients, batchMin: number) {
    this.#forget = forget;
    this.#batchMin = batchMin;
  }

  /** Takes a client's indeterminate completion. */
  add({ process, time }: Pick<Op, 'process' | 'time'>): void {
    this.#newer.add(`c${process}`);
    if (this.#newer.size < this.#batchMin || time - this.#newerSince < KEPT_NS) return;
    if (this.#older.size > 0) this.#forget(this.#older, time - IDLE_NS);
    this.#older = this.#newer;
    this.#newer = new Set();
    this.#newerSince = time;
  }
}
