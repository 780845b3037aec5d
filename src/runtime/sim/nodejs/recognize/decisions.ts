// Remembers, for the length of a command, which files each container runs from. Worker threads
// inherit the decisions that precede their start, so a seed search builds each image once.

import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import type { ImageOutcome } from '../../../deployment/image-files.ts';
import type { ServerProcess } from '../../../implementation.ts';

interface Decisions {
  /** By `imageKey`. */
  readonly images: Map<string, ImageOutcome>;
  /** The main modules whose local build output has been checked. */
  readonly checked: Set<string>;
}

const KEY = 'ordeal.program-files';

export function decisions(): Decisions {
  if (getEnvironmentData(KEY) === undefined) forgetDecisions();
  return getEnvironmentData(KEY) as Decisions;
}

export function forgetDecisions(): void {
  setEnvironmentData(KEY, { images: new Map(), checked: new Set() } satisfies Decisions);
}

export function imageKey({ sources, container }: ServerProcess): string {
  return JSON.stringify([sources, container?.platform]);
}
