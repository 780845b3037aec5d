// Deletes pods. Those that are due together go in one command, in the order of their names, so that
// an ordered StatefulSet cannot replace a later pod while an earlier one still counts as ready.

import { type Clock, sleep } from '../../../base/clock.ts';
import type { OwnNamespace } from './namespace/own-namespace.ts';
import { deleteWords, type PodApi } from './pod-api.ts';
import { byName, type Pod } from './pods.ts';

/** The faults of one step begin within a few milliseconds of each other. */
const GATHER_MS = 25;

export interface Deletion {
  readonly isForced: boolean;
  /** A finalizer keeps the pod's name taken. */
  readonly isHeld: boolean;
}

export class PodDeleter {
  readonly #api: PodApi;
  readonly #clock: Clock;
  readonly #namespace: OwnNamespace | undefined;
  readonly #batches = new Map<string, { readonly pods: Pod[]; readonly done: Promise<void> }>();

  constructor(api: PodApi, clock: Clock, namespace: OwnNamespace | undefined) {
    this.#api = api;
    this.#clock = clock;
    this.#namespace = namespace;
  }

  delete(pod: Pod, deletion: Deletion): Promise<void> {
    const key = JSON.stringify(deletion);
    const batch = this.#batches.getOrInsertComputed(key, () => {
      const pods: Pod[] = [];
      const done = sleep(this.#clock, GATHER_MS).then(() => {
        this.#batches.delete(key);
        return this.#deleteAll(pods, deletion);
      });
      return { pods, done };
    });
    batch.pods.push(pod);
    return batch.done;
  }

  async #deleteAll(pods: readonly Pod[], { isForced, isHeld }: Deletion): Promise<void> {
    const names = pods.toSorted(byName).map(({ metadata }) => metadata.name);
    if (isHeld) await this.#namespace?.hold(names);
    await this.#api.kubectl.require(`delete pod ${names.join(', ')}`, deleteWords(names, isForced));
  }
}
