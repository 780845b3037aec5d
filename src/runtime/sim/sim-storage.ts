// The `Storage` that one life of a node gets: its node's disk, in virtual time.

import { formatNumber } from '../../base/text.ts';
import type { Storage } from '../../node/types.ts';
import type { UnsyncedFate } from '../faults.ts';
import type { SimDisk, SyncPlan } from './disk.ts';
import type { SimEvent } from './event-queue.ts';
import type { Text } from './file-text.ts';
import type { SimLife } from './sim-life.ts';
import type { World } from './world.ts';

/** V8 has no longer strings, so a node could never read a longer file. */
const FILE_LENGTH_MAX = 2 ** 29;

export interface SyncHooks {
  /** Called when the disk's plan for a sync says that the node crashes there. */
  readonly onCrash: (fate: UnsyncedFate) => void;
  /** Called just before the program receives the error of a sync. */
  readonly onRefusal: () => void;
}

export function createSimStorage(
  disk: SimDisk,
  life: SimLife,
  world: World,
  { onCrash, onRefusal }: SyncHooks,
): Storage {
  const append = (name: string, text: Text): void => {
    if (!life.mayUseStorage()) return;
    if (disk.change(name, { type: 'append', text }) <= FILE_LENGTH_MAX) return;
    life.stopAsStuck(
      `its file ${name} has grown beyond ${formatNumber(FILE_LENGTH_MAX)} characters`,
    );
  };
  const replace = (name: string, text: Text): void => {
    if (life.mayUseStorage()) disk.change(name, { type: 'replace', text });
  };
  return {
    read: (name) => (life.mayUseStorage() ? disk.read(name) : null),
    append,
    replace,
    lazily: { append, replace, parts: (name) => (life.mayUseStorage() ? disk.parts(name) : null) },
    remove(name) {
      if (life.mayUseStorage()) disk.change(name, { type: 'remove' });
    },
    sync: () =>
      new Promise<void>((resolve, reject) => {
        // A life that is over waits for ever, as a process that is no more would.
        if (!life.mayUseStorage()) return;
        if (world.events.isWatched) world.events.happened(life.id, 'syncs', '');
        const plan = disk.planSync();
        world.scheduler.after(
          plan.delayNs,
          new SyncEnd(disk, life, plan, { resolve, reject, onCrash, onRefusal }),
        );
      }),
  };
}

interface SyncOutcome extends SyncHooks {
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

class SyncEnd implements SimEvent {
  readonly code = 4;
  cancelled = false;
  readonly #disk: SimDisk;
  readonly #life: SimLife;
  readonly #plan: SyncPlan;
  readonly #outcome: SyncOutcome;
  #finished = false;
  #error: Error | null = null;

  constructor(disk: SimDisk, life: SimLife, plan: SyncPlan, outcome: SyncOutcome) {
    this.#disk = disk;
    this.#life = life;
    this.#plan = plan;
    this.#outcome = outcome;
  }

  happen(): void {
    if (this.#life.ended) return;
    // The disk does its work even while the node is paused; only the news waits.
    if (!this.#finished) {
      this.#finished = true;
      const crash = this.#disk.crashOf(this.#plan);
      if (crash === null || crash === 'kept') this.#error = this.#disk.finishSync(this.#plan);
      if (crash !== null) {
        this.#outcome.onCrash(crash);
        return;
      }
    }
    if (this.#life.hold(this)) return;
    this.#life.noteSync(this.#plan.delayNs);
    const { resolve, reject } = this.#outcome;
    const error = this.#error;
    if (error !== null) this.#outcome.onRefusal();
    this.#life.call(error === null ? resolve : () => reject(error));
  }
}
