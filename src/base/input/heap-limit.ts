// The heap that long-lived values may fill. V8 aborts the process beyond it, so callers check first.

import { getHeapStatistics } from 'node:v8';
import { RefusedInputError } from './limits.ts';

const MIB = 2 ** 20;

/** V8's own figure includes the young generation, which cannot hold long-lived values. */
export function heapLimitBytes(): number {
  const flags = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ');
  const mebibytes = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1];
  const total = getHeapStatistics().heap_size_limit;
  return Math.min(total, Number(mebibytes) * MIB || total);
}

export function overHeap(name: string, limitBytes: number, neededBytes: number): RefusedInputError {
  return new RefusedInputError({
    message: `${name}: its values exceed the Node.js heap limit of ${Math.round(limitBytes / MIB)} MiB`,
    hint: `if this is the right file, set NODE_OPTIONS=--max-old-space-size=${Math.ceil(neededBytes / MIB)}`,
  });
}
