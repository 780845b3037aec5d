// Detects a heap that is about to run out. Hosted nodes share Ordeal's heap, and V8 aborts the whole
// process when it is exhausted.

import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { heapLimitBytes } from '../../base/input/heap-limit.ts';
import { formatNumber } from '../../base/text.ts';

/** Above this share of the limit, a full collection shows how much of the heap is garbage. */
const COLLECT_SHARE = 0.75;
/** The rest is needed to stop the run and check its history. V8 gives up at about 80 %. */
const LIVE_SHARE_MAX = 0.7;
/** V8 also aborts, with any heap limit, when one array outgrows about 850 MiB. */
const TURN_GROWTH_MIB_MAX = 512;

/** Read once, because node code runs with a trap on `process.env`. */
const LIMIT_BYTES = heapLimitBytes();

let collectGarbage: (() => void) | null = null;

export function usedHeapBytes(): number {
  return getHeapStatistics().used_heap_size;
}

/** Describes the shortage, or returns null if there is none. */
export function heapShortage(): string | null {
  if (usedHeapBytes() < LIMIT_BYTES * COLLECT_SHARE) return null;
  if (liveHeapBytes() < LIMIT_BYTES * LIVE_SHARE_MAX) return null;
  const limitMiB = formatNumber(Math.round(LIMIT_BYTES / 2 ** 20));
  return `the heap of ${limitMiB} MiB is nearly full (NODE_OPTIONS=--max-old-space-size sets the limit)`;
}

/** Describes the growth since a turn used `bytesBefore`, or returns null if it is tolerable. */
export function turnGrowth(bytesBefore: number): string | null {
  const limitBytes = bytesBefore + TURN_GROWTH_MIB_MAX * 2 ** 20;
  if (usedHeapBytes() < limitBytes || liveHeapBytes() < limitBytes) return null;
  return `it allocated ${TURN_GROWTH_MIB_MAX} MiB without returning to its event loop`;
}

function liveHeapBytes(): number {
  collectGarbage ??= exposeCollector();
  collectGarbage();
  return usedHeapBytes();
}

function exposeCollector(): () => void {
  setFlagsFromString('--expose-gc');
  return runInNewContext('gc');
}
