// The keys of Maelstrom's transactional and Kafka workloads, chosen as Elle's generator does: each
// key in the pool is twice as likely as the one before it, and a key is replaced after a number of
// writes.

import type { Random } from '../../src/base/random.ts';
import type { WorkloadOptions } from '../workload.ts';

interface Slot {
  readonly key: string;
  readonly written: number;
}

export interface KeyPool {
  readonly slots: readonly Slot[];
  /** The number of the next new key. */
  readonly next: number;
  readonly writesMax: number;
}

export interface DrawnWrite {
  readonly key: string;
  /** Unique for the key: 1, 2, 3 … */
  readonly value: number;
  readonly pool: KeyPool;
}

export function createKeyPool({ keys, operationsPerKeyMax }: WorkloadOptions): KeyPool {
  const slots = Array.from({ length: keys }, (_, index) => ({ key: `k${index}`, written: 0 }));
  return { slots, next: keys, writesMax: operationsPerKeyMax };
}

export function drawKey(random: Random, { slots }: KeyPool): string {
  return (slots[drawIndex(random, slots.length)] as Slot).key;
}

/** A full key stays in the pool, and can be read, until a write lands on it. */
export function drawWrite(random: Random, { slots, next, writesMax }: KeyPool): DrawnWrite {
  const index = drawIndex(random, slots.length);
  const slot = slots[index] as Slot;
  const isFull = slot.written >= writesMax;
  const key = isFull ? `k${next}` : slot.key;
  const value = isFull ? 1 : slot.written + 1;
  const pool = {
    slots: slots.with(index, { key, written: value }),
    next: isFull ? next + 1 : next,
    writesMax,
  };
  return { key, value, pool };
}

/** Index `i` has the weight 2^i. Counted from the end, so that no power overflows. */
function drawIndex(random: Random, count: number): number {
  const fromEnd = Math.floor(-Math.log2(1 - random.float() * (1 - 2 ** -count)));
  return Math.max(0, count - 1 - fromEnd);
}
