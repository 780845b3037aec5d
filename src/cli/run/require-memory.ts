// Refuses to load all of a stored run if that would exhaust the heap, which crashes the process.

import { join } from 'node:path';
import { InputError } from '../../base/errors.ts';
import { fileSize } from '../../base/file-size.ts';
import { heapLimitBytes } from '../../base/input/heap-limit.ts';
import { formatNumber } from '../../base/text.ts';

export interface MemoryNeed {
  /** Such as `shrinking this run`. */
  readonly task: string;
  /** By file of the run: the bytes of heap that the task needs for each byte of the file. */
  readonly factors: Readonly<Record<string, number>>;
  /** What to do instead of raising the limit. */
  readonly alternative: string;
}

/** Throws an `InputError` if the estimated need exceeds the limit. */
export function requireMemory(
  directory: string,
  { task, factors, alternative }: MemoryNeed,
  limitBytes: number = heapLimitBytes(),
): void {
  const neededBytes = Object.entries(factors).reduce(
    (sum, [file, factor]) => sum + factor * fileSize(join(directory, file)),
    0,
  );
  if (neededBytes <= limitBytes) return;
  const [needed, limit] = [Math.ceil(neededBytes / 2 ** 20), Math.floor(limitBytes / 2 ** 20)];
  throw new InputError({
    message: `${task} needs about ${formatNumber(needed)} MiB of memory, but the heap limit is ${formatNumber(limit)} MiB`,
    hint: `${alternative}, or set NODE_OPTIONS=--max-old-space-size=${needed}`,
  });
}
