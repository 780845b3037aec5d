import { describe, expect, it } from 'vitest';
import { listAppendChecker } from '../../../checkers/elle/list-append.ts';
import { LatencyLog, summarizeLatencies } from '../../../checkers/percentiles.ts';
import { statsChecker } from '../../../checkers/stats.ts';
import { createWork } from '../../../src/run/clients/create-work.ts';
import { checkRecorded } from '../../../src/run/soak/check-recorded.ts';
import { memoryNotice } from '../../../src/run/soak/memory-need.ts';
import { workloads } from '../../../workloads/index.ts';
import { runSpec } from '../../support/run-spec.ts';
import { soakHistory } from '../../support/soak-history.ts';

const budget = { timeMsMax: 1e9, memoryBytesMax: 2 ** 30, now: () => 0 };

describe('the notice before an 8-hour run', () => {
  function notice(workload, parts) {
    const spec = runSpec({ timeLimitMs: 8 * 3_600_000, ...parts });
    const { checkers } = createWork(
      workloads.find(({ name }) => name === workload),
      spec,
    );
    return memoryNotice(spec, checkers, () => 4 * 2 ** 30);
  }
  const settings = { consistency: ['serializable'] };

  it('is absent if memory is bounded or the run is short', () => {
    for (const name of ['register', 'counter', 'list-append', 'append'])
      expect(notice(name)).toBeNull();
    expect(notice('register', { rate: null })).toBeNull();
    expect(notice('bank', { timeLimitMs: 60_000 })).toBeNull();
    expect(notice('bank', { timeLimitMs: 60_000, rate: null })).toBeNull();
  });

  it.each([
    [
      'list-append',
      { settings },
      /whole history in memory: about 1.6 GiB for 2,880,000 operations \(4.0 GiB available\)$/,
    ],
    [
      'list-append',
      { settings, rate: 1_000 },
      /about 16.1 GiB .* may be unknown.*max-old-space-size/,
    ],
    ['bank', { rate: null }, /about 1.1 GiB for each million operations/],
    ['register', { operationsPerKeyMax: 1e6 }, /all operations on a key in memory: about 1.1 GiB/],
  ])('states the need of %s with %j', (workload, parts, text) => {
    expect(notice(workload, parts)).toMatch(text);
  });
});

describe('a history on disk', () => {
  async function check(checker, events, available) {
    const history = {
      length: events.length,
      slice: (from, to) => events.slice(from, to),
      [Symbol.iterator]: () => events.values(),
    };
    return (await checkRecorded([checker], history, budget, 60, available))[checker.name];
  }
  const valid = soakHistory('list-append', 1, { operations: 600 });
  const endingWith = (...steps) =>
    [
      ...valid,
      ...steps.flatMap((step) =>
        ['invoke', 'ok'].map((type) => ({ type, process: 1e6, f: 'txn', value: [step] })),
      ),
    ].map((op, index) => ({ ...op, index, time: index }));
  const stale = endingWith(['append', 'x', 1], ['r', 'x', null]);
  const serializable = listAppendChecker({ consistency: ['serializable'] });
  const little = () => 250_000;
  const tooLarge = {
    verdict: 'unknown',
    reason: expect.stringMatching(/exceeds the memory budget.*ordeal check/),
  };

  it('is loaded for a weaker model if it fits', async () => {
    expect(await check(serializable, stale)).toEqual(await serializable.check(stale, budget));
  });

  it('is otherwise decided in windows as far as they can', async () => {
    expect((await check(serializable, valid, little)).verdict).toBe('valid');
    expect((await check(serializable, endingWith(['r', 'x', [7]]), little)).verdict).toBe(
      'invalid',
    );
    expect(await check(serializable, stale, little)).toEqual(tooLarge);
  });

  it('reaches a custom checker as an array, unless memory runs out', async () => {
    const custom = {
      ...statsChecker,
      check: (history) => ({ verdict: 'valid', statistics: history }),
    };
    expect((await check(custom, valid)).statistics).toEqual(valid);
    const free = [1e6, 1e6, 1e5];
    expect(await check(custom, valid, () => free.shift())).toEqual(tooLarge);
  });
});

it('keeps the percentiles of many latencies to three digits, and the maximum exactly', () => {
  const durations = Array.from({ length: 5_000 }, (_, step) => ((step * 7_919) % 5_003) ** 2 * 97);
  const log = new LatencyLog(64);
  for (const duration of durations) log.add(duration);
  const { count, p50, p95, p99, max } = summarizeLatencies(durations);
  const rounded = (ms) => Number(ms.toPrecision(3));
  expect(log.summarize()).toEqual({
    count,
    max,
    p50: rounded(p50),
    p95: rounded(p95),
    p99: rounded(p99),
  });
});

it('counts an operation under every fault that it outlasts', async () => {
  const write = (type, process) => ({ type, process, f: 'write' });
  const fault = (edge, id) => ({
    type: 'info',
    process: 'nemesis',
    f: `kill-${edge}`,
    value: { id },
  });
  const load = Array.from({ length: 1_100 }, () => [write('invoke', 1), write('ok', 1)]).flat();
  const during = (id) => [fault('start', id), ...load, fault('heal', id), ...load];
  const history = [
    ...during('a'),
    write('invoke', 0),
    ...during('b'),
    write('info', 0),
    ...during('c'),
  ];
  const { statistics } = await statsChecker.check(
    history.map((op, index) => ({ ...op, index, time: index })),
    budget,
  );
  expect(statistics.faults.map(({ id, ok, info }) => [id, ok, info])).toEqual([
    ['a', 1_100, 0],
    ['b', 1_100, 1],
    ['c', 1_100, 0],
  ]);
  expect(statistics.outside.invoked).toBe(3_300);
});
