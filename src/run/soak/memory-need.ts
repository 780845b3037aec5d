// Estimates of the memory that checking a run takes, and the notice before a run that needs much.

import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { needsArray } from '../../../checkers/accepts-events.ts';
import type { Checker } from '../../../checkers/checker.ts';
import { windowedCheckOf } from '../../../checkers/windows/windowed-check.ts';
import { heapLimitBytes } from '../../base/input/heap-limit.ts';
import { formatNumber, sentenceList } from '../../base/text.ts';
import { LONG_HISTORY_EVENTS } from '../../history/long-history.ts';
import type { RunSpec } from '../types.ts';

/** The memory for one loaded event and a checker's tables on it. */
export const BYTES_PER_EVENT = 600;
/** The same for a checker that reads columns. */
const BYTES_PER_PACKED_EVENT = 300;

export const HEAP_SETTING = 'the heap limit with NODE_OPTIONS=--max-old-space-size=<MiB>';

const WINDOW_EVENTS_MIN = 20_000;
const WINDOW_EVENTS_MAX = 400_000;
/** Without a rate, a run of this length is assumed to be long. */
const LONG_RUN_MS = 5 * 60_000;

/** A window is larger than the keys in use at one time, or it would be read many times over. */
export function windowEventsOf({ keys }: Pick<RunSpec, 'keys'>): number {
  return Math.min(WINDOW_EVENTS_MAX, Math.max(WINDOW_EVENTS_MIN, 400 * keys));
}

/** The estimate for checking a whole history with these checkers. */
export function bytesPerEvent(checkers: readonly Checker[]): number {
  return checkers.some(needsArray) ? BYTES_PER_EVENT : BYTES_PER_PACKED_EVENT;
}

/** The free heap, within the memory of the machine or container. */
export function availableBytes(): number {
  // The free memory of the system is not used, because it may exclude the page cache.
  const physical = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  const freeHeap = Math.max(0, heapLimitBytes() - getHeapStatistics().used_heap_size);
  return Math.min(freeHeap, physical - process.memoryUsage.rss());
}

export function describeBytes(bytes: number): string {
  return bytes < 2 ** 30
    ? `${Math.ceil(bytes / 2 ** 20)} MiB`
    : `${(bytes / 2 ** 30).toFixed(1)} GiB`;
}

/** Null if the run is short, or if its memory does not depend on its length. */
export function memoryNotice(
  {
    rate,
    timeLimitMs,
    operationsPerKeyMax,
  }: Pick<RunSpec, 'rate' | 'timeLimitMs' | 'operationsPerKeyMax'>,
  checkers: readonly Checker[],
  available: () => number = availableBytes,
): string | null {
  const planned = rate === null ? Infinity : Math.round((rate * timeLimitMs) / 1_000);
  if (rate === null && timeLimitMs < LONG_RUN_MS) return null;
  const whole = checkers.filter((checker) => windowedCheckOf(checker)?.isComplete !== true);
  const operations = whole.length > 0 ? planned : Math.min(planned, operationsPerKeyMax);
  if (2 * operations <= LONG_HISTORY_EVENTS) return null;
  const subject =
    whole.length > 0
      ? `the ${sentenceList(whole.map(({ name }) => name))} check of this run needs the whole history`
      : 'the check of this run needs all operations on a key';
  const perOperation = 2 * (whole.length > 0 ? bytesPerEvent(whole) : BYTES_PER_EVENT);
  const bytes = operations * perOperation;
  const need =
    operations === Infinity
      ? `${describeBytes(1e6 * perOperation)} for each million operations`
      : `${describeBytes(bytes)} for ${formatNumber(operations)} operations`;
  const notice = `${subject} in memory: about ${need} (${describeBytes(available())} available)`;
  return operations === Infinity || bytes <= available()
    ? notice
    : `${notice}; the verdict may be unknown, so lower --time-limit or --rate, or raise ${HEAP_SETTING}`;
}
