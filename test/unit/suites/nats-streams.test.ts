// The checker of the NATS `streams` workload, on a model's histories and on minimal ones.

import { describe, expect, it } from 'vitest';
import {
  createRandom,
  type Json,
  limit,
  type Op,
  simulate,
} from '../../../src/library/generator.ts';
import { systemNamed, workloadNamed } from '../../../src/registry/named.ts';
import { registryFor } from '../../../src/registry/open.ts';
import { ApiError, ErrorCode } from '../../../suites/nats/streams/api.ts';
import { streamsChecker } from '../../../suites/nats/streams/checker.ts';
import { streamOperations } from '../../../suites/nats/streams/generator.ts';
import { scan } from '../../../suites/nats/streams/scan.ts';
import { scaled } from '../../support/tiers.ts';
import { audited, BUGS, modelHistory } from './support/jetstream-model.ts';

const budget = { timeMsMax: Infinity, memoryBytesMax: Infinity, now: () => 0 };

/** The kinds of anomaly, or else the verdict. */
async function resultOf(history: readonly Op[]): Promise<string> {
  const result = await streamsChecker.check(history, budget);
  if (result.verdict !== 'invalid') return result.verdict;
  return [...new Set(result.anomalies.map(({ kind }) => kind))].join();
}

describe('against a model', () => {
  it('accepts late and indeterminate requests, and stale replicas', async () => {
    for (let seed = 1; seed <= scaled(320); seed++)
      expect(await resultOf(modelHistory(seed)), `seed ${seed}`).toBe('valid');
  });

  it.each(BUGS)('finds a %s', async (bug) => {
    expect(await resultOf(modelHistory(1, bug))).toContain(bug);
  });

  it.each([
    ['first-message', 'lost-message'],
    ['all-messages', 'lost-message'],
    ['whole-stream', 'lost-stream'],
  ] as const)('finds a loss just before a deletion: %s', async (loss, kind) => {
    for (const seed of [1, 2, 3])
      expect(await resultOf(modelHistory(seed, loss)), `seed ${seed}`).toBe(kind);
  });
});

it('keeps a stream for writes while creations are refused', () => {
  const existing = new Set<unknown>();
  let creations = 0;
  const history = simulate(limit(300, streamOperations(createRandom(1), new Set())), {
    concurrency: 5,
    answer({ f, key }) {
      if (f === 'create' && ++creations <= 4) existing.add(key);
      const isDone = f === 'delete' ? existing.delete(key) : existing.has(key);
      return { type: isDone ? 'ok' : 'fail', value: null, latencyNs: 200e6 };
    },
  });
  expect([...existing]).toEqual(['s0']);
  expect(history.slice(-20)).toContainEqual(expect.objectContaining({ f: 'publish', type: 'ok' }));
});

describe('a scan', () => {
  const { signal } = new AbortController();
  const all = Array.from({ length: 120 }, (_, index) => index + 1);
  const damaged = all.filter((sequence) => sequence > 1 && (sequence < 40 || sequence > 70));

  it.each<[string, (from: number) => number[], number[]]>([
    ['reads several batches', () => all, all],
    ['skips lost messages', () => damaged, damaged],
    ['ends at a stale reply, without a gap', (from) => (from === 4 ? [1] : all), [1, 2, 3]],
  ])('%s', async (_, replicaFor, expected) => {
    const messages = await scan(async (from) => {
      const sequence = replicaFor(from).find((each) => each >= from);
      return sequence === undefined ? null : { incarnation: 1, element: sequence, sequence };
    }, signal);
    expect(messages?.map(({ sequence }) => sequence)).toEqual(expected);
  });

  it('distinguishes a missing stream from other errors', async () => {
    const refused = (code: number) =>
      scan(() => Promise.reject(new ApiError('refused', code)), signal);
    expect(await refused(ErrorCode.noStream)).toBeNull();
    await expect(refused(10_008)).rejects.toThrow('refused');
  });
});

describe('minimal histories', () => {
  type Step = readonly [f: string, type: Op['type'], value: Json];
  const old = { incarnation: 1, element: 10, sequence: 1 };
  const kept = { incarnation: 2, element: 20, sequence: 1 };
  const next = { incarnation: 2, element: 21, sequence: 2 };
  const create = (id: number, type: Op['type'] = 'ok'): Step => ['create', type, id];
  const remove = (type: Op['type'] = 'ok'): Step => ['delete', type, null];
  const publish = (message: Json, type: Op['type'] = 'ok'): Step => ['publish', type, message];
  const read = (message: Json): Step => ['read', 'ok', message];
  const end = (id?: number, ...messages: (typeof old)[]): Step => [
    'audit',
    'ok',
    [audited('s', id, messages)],
  ];
  const recreated = [create(1), publish(old), remove(), create(2), publish(kept)];
  const withReplica = (changes: object | null): Step[] => {
    const stream = audited('s', 2, [kept]);
    const replicas = {
      n1: stream.leader,
      ...(changes && { n2: { ...stream.leader, ...changes } }),
    };
    return [...recreated, ['audit', 'ok', [{ ...stream, replicas }]]];
  };

  it.each<[string, Step[], string]>([
    ['stale reads', [...recreated, read(old), read(null), end(2, kept)], 'valid'],
    ['no recreation', [create(1), publish(old), end(1, old)], 'unknown'],
    ['no audit', recreated, 'unknown'],
    ['a write after the audit', [...recreated, end(2, kept), publish(next)], 'unknown'],
    [
      'a late create',
      [create(2, 'info'), publish(kept, 'info'), create(1), remove(), end(2, kept)],
      'valid',
    ],
    ['a failed create', [create(1, 'fail'), end(1)], 'unexpected-stream'],
    ['a late delete', [remove('info'), ...recreated, end()], 'unknown'],
    ['a failed delete', [...recreated, remove('fail'), end()], 'lost-stream'],
    ['one delete for two streams', [create(1), remove('info'), create(2), end()], 'lost-stream'],
    ['an undone delete', [create(1), remove(), end(1)], 'resurrected-stream'],
    ['an undone recreation', [create(1), remove('info'), create(2), end(1)], 'resurrected-stream'],
    ['an inherited message', [...recreated, end(2, old, kept)], 'resurrected-message'],
    ['an unacknowledged message', [...recreated, publish(next, 'info'), end(2, kept)], 'valid'],
    [
      'one that was read',
      [...recreated, publish(next, 'info'), read(next), end(2, kept)],
      'lost-message',
    ],
    [
      'a stale scan',
      [...recreated, publish(next), ['scan', 'ok', [kept]], end(2, kept, next)],
      'valid',
    ],
    [
      'a gap in a scan',
      [...recreated, publish(next), ['scan', 'ok', [next]], remove(), end()],
      'lost-message',
    ],
    ['a failed publish', [...recreated, publish(next, 'fail'), read(next)], 'unexpected-message'],
    ['a shared number', [...recreated, publish({ ...next, sequence: 1 })], 'reused-sequence'],
    ['two numbers', [...recreated, read({ ...kept, sequence: 2 })], 'duplicate-message'],
    ['an old replica', withReplica({ incarnation: 1 }), 'orphaned-replica'],
    ['a replica that is ahead', withReplica({ last: 2 }), 'diverged-replica'],
    ['a replica with other messages', withReplica({ bytes: 11 }), 'diverged-replica'],
    ['a lagging replica', withReplica({ last: 0, count: 0, bytes: 0 }), 'unknown'],
    ['a missing replica', withReplica(null), 'unknown'],
  ])('%s', async (_, steps, expected) => {
    const events = steps.flatMap(([f, ending, value], process) =>
      (['invoke', ending] as const).map((type) => ({ type, f, key: 's', value, process })),
    );
    expect(await resultOf(events.map((op, index) => ({ ...op, index, time: index })))).toBe(
      expected,
    );
  });
});

it('is registered with the suite, whose default stays `set`', async () => {
  const registry = await registryFor(['bundled:nats'], null);
  const nats = systemNamed('nats', registry);
  expect(nats.workloads[0]).toBe('set');
  expect(workloadNamed('streams', nats, registry).operations).toHaveProperty('delete');
});
