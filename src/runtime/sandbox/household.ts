// A node that is no container: the processes in its network, and the folder that they write to.

import { rm } from 'node:fs/promises';
import { createRealClock, sleep } from '../../base/clock.ts';
import { type GroupSignal, type Neighbour, neighboursIn, signalAll } from './neighbours.ts';

/** Long enough for a busy machine to schedule a thread and its tracer. */
const SETTLE_MS = 500;
const POLL_MS = 5;

const clock = createRealClock();

export class Household {
  readonly #network: string;
  readonly #keeper: number | null;
  readonly #folder: string;
  /** The processes whose last signal was SIGSTOP. */
  readonly #paused = new Set<number>();

  /** `keeper` is the process that looks after the others, and is none of them. */
  constructor(network: string, keeper: number | null, folder: string) {
    this.#network = network;
    this.#keeper = keeper;
    this.#folder = folder;
  }

  neighbours(): readonly Neighbour[] {
    return neighboursIn(this.#network, this.#keeper, this.#paused);
  }

  /** A paused process briefly runs in the kernel when a tracer attaches, detaches or ends a hold. */
  async settledNeighbours(): Promise<readonly Neighbour[]> {
    const end = clock.now() + SETTLE_MS * 1e6;
    for (;;) {
      const all = this.neighbours();
      const isSettled = all.every(({ pid, isStopped }) => isStopped || !this.#paused.has(pid));
      if (isSettled || clock.now() > end) return all;
      await sleep(clock, POLL_MS);
    }
  }

  signal(signal: GroupSignal): Promise<void> {
    return signalAll(this.#network, this.#keeper, signal, this.#paused);
  }

  /** Nothing is left of it. */
  async dissolve(): Promise<void> {
    await this.signal('SIGKILL');
    await rm(this.#folder, { recursive: true, force: true });
  }
}
