// Alert rules, and what they make of faults.

import { describe, expect, it } from 'vitest';
import type { FaultRecord } from '../../../src/faults/fault-record.ts';
import { MetricRegistry } from '../../../src/node/metrics.ts';
import { firingsOf, parseRule } from '../../../src/run/metrics/alerts.ts';
import { detectionOf } from '../../../src/run/metrics/detection.ts';
import type { MetricLine } from '../../../src/run/metrics/metric-log.ts';

const SECOND = 1e9;

/** By node one value a second; null: not read then. */
const read = (
  name: string,
  nodes: Readonly<Record<string, readonly (number | null)[]>>,
): readonly MetricLine[] =>
  Object.entries(nodes)
    .flatMap(([node, values]) =>
      values.map((value, second) => ({
        ...{ time: second * SECOND, node },
        values: value === null ? {} : { [name]: value },
      })),
    )
    .sort((one, other) => one.time - other.time);

/** Seconds from and until which it is on. */
const on = (rule: string, lines: readonly MetricLine[]): readonly (readonly number[])[] =>
  firingsOf(parseRule(rule), lines).map(({ from, until }) => [from / SECOND, until / SECOND]);

describe('a rule', () => {
  const up = read('up', { n1: [1, 1, 1, 1, 1, 1], n2: [1, 0, 0, 0, 1, 0] });

  it('is on as soon as it holds for one node, and off when it holds for none', () => {
    expect(on('up < 1', up)).toEqual([
      [1, 3],
      [5, 5],
    ]);
  });

  it('waits for as long as it says, without a break', () => {
    expect(on('up < 1 for 2s', up)).toEqual([[3, 3]]);
  });

  it('looks at all nodes together where it says so', () => {
    expect(on('sum(up) < 1', up)).toEqual([]);
    expect(on('min(up) == 0 for 1s', up)).toEqual([[2, 3]]);
    expect(on('max(up) >= 1', up)).toEqual([[0, 5]]);
  });

  it('knows how fast something grows, also when a node begins anew', () => {
    const total = read('sent_total', { n1: [0, 10, 20, 20, 5, 15] });
    expect(on('rate(sent_total) < 1', total)).toEqual([[3, 3]]);
  });

  it('knows what a measurement was on average', () => {
    const lines = [1, 2, 3].map((times, second) => ({
      ...{ time: second * SECOND, node: 'n1' },
      values: { sync_count: times, sync_sum: second === 2 ? 1.5 : times / 10 },
    }));
    expect(on('average(sync) > 0.5', lines)).toEqual([[2, 2]]);
  });

  it('knows what most measurements were below, by their buckets', () => {
    const registry = new MetricRegistry();
    const lines = [0.02, 0.004, 0.4, 0.4, 20].map((seconds, second) => {
      for (let times = 0; times < 10; times++) registry.observe('answer', seconds);
      return { time: second * SECOND, node: 'n1', values: registry.values() };
    });
    // Spread evenly between 0.25 and 0.5; above the highest bound nothing is known but that.
    expect(on('quantile(0.9, answer) > 0.47', lines)).toEqual([[2, 4]]);
    expect(on('quantile(0.9, answer) > 0.48', lines)).toEqual([[4, 4]]);
    expect(on('max(quantile(.9, answer)) >= 10', lines)).toEqual([[4, 4]]);
    expect(on('quantile(0.5, answer) < 0.0025', lines)).toEqual([]);
    const anew = new MetricRegistry();
    anew.observe('answer', 0.002);
    const restarted = [...lines, { time: 5 * SECOND, node: 'n1', values: anew.values() }];
    expect(on('quantile(0.5, answer) < 0.0025', restarted)).toEqual([[5, 5]]);
  });

  it.each([
    '',
    'up',
    'up <',
    'sum(up < 1',
    'rate(up) < 1 for ever',
    'up < 1; rm',
    'quantile(up) < 1',
    'quantile(2, up) < 1',
    'rate(0.9, up) < 1',
    'a{b="c"} > 1',
  ])('is refused where it is none: %s', (text) => {
    expect(() => parseRule(text)).toThrow('is not a valid alert rule');
  });
});

describe('what an alert makes of faults', () => {
  const faults = [10, 20, 30].map(
    (second) => ({ injectedAt: second * SECOND }) as unknown as FaultRecord,
  );

  it('is how many it told of, and how soon', () => {
    const firings = [
      { from: 12 * SECOND, until: 15 * SECOND },
      { from: 27 * SECOND, until: 28 * SECOND },
    ];
    expect(detectionOf(faults, firings, 5_000)).toEqual({ faults: 3, afterMs: [2_000] });
  });

  it('leaves out those that it was on before', () => {
    const firings = [{ from: 19 * SECOND, until: 21 * SECOND }];
    expect(detectionOf(faults, firings, 5_000)).toEqual({ faults: 2, afterMs: [] });
  });
});

it('takes no rate of what a node had counted before it was paused', () => {
  const told: Record<string, number>[] = [
    { sent_total: 900 },
    { sent_total: 910 },
    { up: 0 },
    { sent_total: 920 },
    { sent_total: 930 },
  ];
  const lines = told.map((values, second) => ({ time: second * 1e9, node: 'n1', values }));
  expect(firingsOf(parseRule('rate(sent_total) > 10'), lines)).toEqual([]);
});

it('reads the names of functions in any case', () => {
  expect(on('SUM(up) < 1', read('up', { n1: [1], n2: [0] }))).toEqual([]);
  expect(on('RATE(sent) < 1', read('sent', { n1: [5, 5] }))).toEqual([[1, 1]]);
});
