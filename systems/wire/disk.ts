// The disk of a node that goes on with something once a sync is done, and not at all where one
// fails. Syncs come one after another: a later one that succeeds says nothing of what an earlier
// one has lost.

import type { NodeEnv } from '../../src/node/types.ts';
import { crashOnDiskFailure } from './disk-failure.ts';

export class Disk {
  readonly #env: NodeEnv;
  /** Those that share the next sync. */
  #waiting: (() => void)[] = [];
  /** After a failure it stays so. */
  #isSyncing = false;

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  /** Calls back once no crash takes away what was written so far; never after a failure. */
  afterSync(callback: () => void): void {
    this.#waiting.push(callback);
    if (!this.#isSyncing) this.#sync();
  }

  /** The same as a promise, which never rejects. */
  synced(): Promise<void> {
    return new Promise((resolve) => this.afterSync(resolve));
  }

  #sync(): void {
    const callbacks = this.#waiting;
    this.#waiting = [];
    this.#isSyncing = true;
    this.#env.storage.sync().then(
      () => {
        this.#isSyncing = false;
        for (const callback of callbacks) callback();
        if (this.#waiting.length > 0 && !this.#isSyncing) this.#sync();
      },
      (error: unknown) => crashOnDiskFailure(this.#env, error),
    );
  }
}
