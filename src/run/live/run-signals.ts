// The abort signals of a live run: one for the whole run, one for the clients' work, and one for
// the background watchers.

import { setMaxListeners } from 'node:events';
import { OVER } from '../../base/clock.ts';

export class RunSignals {
  readonly #run = new AbortController();
  readonly #work = new AbortController();
  readonly #watch = new AbortController();
  readonly #interrupt: AbortSignal;
  readonly #onInterrupt = (): void => this.abort();

  /** `interrupt` is the user's signal. */
  constructor(interrupt: AbortSignal) {
    this.#interrupt = interrupt;
    // Every thread may wait for something that the end of its work cuts short, and moments are
    // waited for until the end of the run: as many listeners are no leak.
    setMaxListeners(0, this.run, this.work, this.watch);
    if (interrupt.aborted) this.abort();
    else interrupt.addEventListener('abort', this.#onInterrupt, { once: true });
  }

  /** Aborted by the user, or because the runtime below us failed. */
  get run(): AbortSignal {
    return this.#run.signal;
  }

  /** Aborted when the clients must stop, for whatever reason. */
  get work(): AbortSignal {
    return this.#work.signal;
  }

  /** Aborted by `endWatch`. */
  get watch(): AbortSignal {
    return this.#watch.signal;
  }

  /** Ends the run early. */
  abort(): void {
    this.#run.abort();
    this.#work.abort();
  }

  /** Stops the clients; the run continues with healing and checking. */
  endWork(): void {
    this.#work.abort();
  }

  endWatch(): void {
    this.#watch.abort(OVER);
    this.#work.abort(OVER);
  }

  close(): void {
    this.endWatch();
    this.#interrupt.removeEventListener('abort', this.#onInterrupt);
  }
}
