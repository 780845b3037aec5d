// Remembers, for the length of a command, which files each container runs from. Worker threads
// inherit the decisions that precede their start, so a seed search builds each image once.

import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import type { ImageOutcome } from '../../../deployment/image-files.ts';
import type { ServerProcess } from '../../../implementation.ts';

interface Decisions {
  /** By `imageKey`. */
  readonly images: Map<string, ImageOutcome>;
  /** The keys of `images` that must be decided again. */
  readonly expired: Set<string>;
  /** The main modules whose local build output has been checked. */
  readonly checked: Set<string>;
}

const KEY = 'ordeal.program-files';

export function decisions(): Decisions {
  if (getEnvironmentData(KEY) === undefined) {
    setEnvironmentData(KEY, {
      images: new Map(),
      checked: new Set(),
      expired: new Set(),
    } satisfies Decisions);
  }
  return getEnvironmentData(KEY) as Decisions;
}

/** The project may have changed. A run that is in progress keeps its image until it is replaced. */
export function expireDecisions(processes: readonly ServerProcess[]): void {
  const { checked, expired } = decisions();
  checked.clear();
  for (const process of processes) expired.add(imageKey(process));
}

export function imageKey({ sources, container }: ServerProcess): string {
  return JSON.stringify([sources, container?.platform]);
}
