// Delivers notices to the harness in events of their own. A process may fail while the cluster is
// still starting, so notices wait for the first listener.

import { type Scheduler, scheduleForHarness } from '../scheduler.ts';

export class Notices<Notice> {
  readonly #scheduler: Scheduler;
  readonly #listeners: ((notice: Notice) => void)[] = [];
  readonly #pending: Notice[] = [];

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  get hasPending(): boolean {
    return this.#pending.length > 0;
  }

  send(notice: Notice): void {
    this.#pending.push(notice);
    this.#deliverSoon();
  }

  /** For a caller that is already in an event of the harness. */
  sendNow(notice: Notice): void {
    this.#pending.push(notice);
    if (this.#listeners.length > 0) this.#deliver();
  }

  listen(listener: (notice: Notice) => void): void {
    this.#listeners.push(listener);
    this.#deliverSoon();
  }

  #deliverSoon(): void {
    if (this.#listeners.length === 0 || !this.hasPending) return;
    scheduleForHarness(this.#scheduler, 0, () => this.#deliver());
  }

  #deliver(): void {
    for (const notice of this.#pending.splice(0)) {
      for (const listener of this.#listeners) listener(notice);
    }
  }
}
