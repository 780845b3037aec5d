// Maelstrom's Kafka operations: sends and polls in equal parts, an occasional `assign`, and no
// `subscribe`. At the end every client polls all logs from their start.

import type { JsonObject } from '../../src/base/json.ts';
import type { Random } from '../../src/base/random.ts';
import { eachThread } from '../../src/generator/each-thread.ts';
import { type Drawn, evolve } from '../../src/generator/evolve.ts';
import type { Op } from '../../src/history/types.ts';
import { finalErrands } from '../final-reads.ts';
import { readAll } from '../kafka.ts';
import type { WorkloadOptions, WorkloadRun } from '../workload.ts';
import { createKeyPool, drawKey, drawWrite, type KeyPool } from './key-pool.ts';

const ONE_ASSIGN_IN = 64;
/** One `assign` in this many also takes every key with messages that no client has polled. */
const ONE_CATCH_UP_IN = 3;

/** The highest offset of each key that was acknowledged, and that was polled. */
class Offsets {
  readonly sent = new Map<string, number>();
  readonly #polled = new Map<string, number>();

  note({ f, type, key = '', value }: Op): void {
    if (type !== 'ok') return;
    if (f === 'send') raise(this.sent, key, Number(value));
    if (f !== 'poll') return;
    for (const [name, pairs] of Object.entries((value ?? {}) as JsonObject)) {
      const last: unknown = Array.isArray(pairs) ? pairs.at(-1) : undefined;
      if (Array.isArray(last)) raise(this.#polled, name, Number(last[0]));
    }
  }

  unseenKeys(): readonly string[] {
    const unseen = [...this.sent].filter(([key, end]) => (this.#polled.get(key) ?? -1) < end);
    return unseen.map(([key]) => key);
  }
}

function raise(offsets: Map<string, number>, key: string, offset: number): void {
  offsets.set(key, Math.max(offsets.get(key) ?? offset, offset));
}

export function kafkaLoad(options: WorkloadOptions): Pick<WorkloadRun, 'generator' | 'final'> {
  const offsets = new Offsets();
  return {
    generator: evolve<KeyPool>({
      random: options.random,
      start: createKeyPool(options),
      draw: (random, pool) => drawOperation(random, pool, offsets),
      after(pool, op) {
        offsets.note(op);
        return pool;
      },
    }),
    final: () => eachThread(finalErrands([readAll([...offsets.sent.keys()], offsets.sent)])),
  };
}

function drawOperation(random: Random, pool: KeyPool, offsets: Offsets): Drawn<KeyPool> {
  if (random.chance(1, ONE_ASSIGN_IN)) {
    const key = drawKey(random, pool);
    const unseen = random.chance(1, ONE_CATCH_UP_IN) ? offsets.unseenKeys() : [];
    // Maelstrom's client asks for the committed offsets, but polls a new key from offset 0.
    const value = { keys: [...new Set([...unseen, key])], from: 'start' };
    return { op: { f: 'assign', value }, state: pool };
  }
  if (random.chance(1, 2)) return { op: { f: 'poll' }, state: pool };
  const drawn = drawWrite(random, pool);
  return { op: { f: 'send', key: drawn.key, value: drawn.value }, state: drawn.pool };
}
