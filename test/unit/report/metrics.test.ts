// Which series moved most around what broke.

import { describe, expect, it } from 'vitest';
import { allMetrics, movedMost } from '../../../src/report/overview/metrics.ts';
import type { MetricLine } from '../../../src/run/metrics/metric-log.ts';

const SECOND = 1e9;
const broke = { from: 7 * SECOND, to: 7.2 * SECOND };

/** One line a second. */
const linesOf = (node: string, name: string, values: readonly number[]): readonly MetricLine[] =>
  values.map((value, second) => ({ time: second * SECOND, node, values: { [name]: value } }));

const titles = (...lines: readonly (readonly MetricLine[])[]): readonly string[] =>
  movedMost(lines.flat(), broke).map(({ title }) => title);

describe('the series that moved most', () => {
  it('is not one that stands still, or that always goes up and down', () => {
    const still = linesOf('n1', 'queue', new Array(10).fill(3));
    const restless = linesOf('n1', 'load', [1, 9, 1, 9, 1, 9, 1, 9, 1, 9]);
    expect(titles(still, restless)).toEqual([]);
  });

  it('names the node, and what it went from and to', () => {
    const queue = linesOf('n2', 'queue', [1, 1, 1, 1, 1, 1, 1, 80, 80, 1]);
    const calm = linesOf('n1', 'queue', new Array(10).fill(1));
    expect(titles(calm, queue)).toEqual(['queue: n2 went from 1 to 80 around the violation']);
  });

  it('shows what only grows by how fast it does, over a restart too', () => {
    const commit = linesOf('n1', 'commit', [0, 10, 20, 30, 40, 50, 60, 60, 70, 80]);
    expect(titles(commit)).toEqual(['commit a second: n1 went from 10 to 0 around the violation']);
    const total = linesOf('n1', 'sent_total', [0, 10, 20, 30, 40, 50, 60, 460, 5, 15]);
    const [sent] = movedMost(total, broke);
    expect(sent?.title).toContain('sent_total a second: n1 went from 10 to 400');
    expect(sent?.lines['n1']).toEqual([null, 10, 10, 10, 10, 10, 10, 400, 5, 10]);
  });

  it('is nothing where nothing broke', () => {
    expect(movedMost(linesOf('n1', 'queue', [1, 1, 1, 80]), null)).toEqual([]);
  });
});

describe('all series', () => {
  it('are there by name, whether or not they moved', () => {
    const lines = [...linesOf('n1', 'queue', [3, 3]), ...linesOf('n2', 'load', [2, 1])];
    expect(allMetrics(lines)).toMatchObject([
      { title: 'load', times: [0, SECOND], lines: { n2: [2, 1] } },
      { title: 'queue', lines: { n1: [3, 3] } },
    ]);
    expect(allMetrics([])).toEqual([]);
  });

  it('show a count that is of no histogram as it is', () => {
    expect(allMetrics(linesOf('n1', 'in_doubt_count', [4, 4, 1]))).toMatchObject([
      { title: 'in_doubt_count', lines: { n1: [4, 4, 1] } },
    ]);
  });

  it('do not leap where a node goes on after a pause', () => {
    const told: Record<string, number>[] = [
      { sent_total: 900 },
      { sent_total: 910 },
      { up: 0 },
      { sent_total: 920 },
      { sent_total: 930 },
    ];
    const lines = told.map((values, second) => ({ time: second * 1e9, node: 'n1', values }));
    expect(allMetrics(lines)[0]?.lines).toEqual({ n1: [null, 10, null, null, 10] });
  });

  it('of a long run are thinned out, and say so', () => {
    const values = Array.from({ length: 300_000 }, (_, second) => second % 2);
    const [plot] = allMetrics(linesOf('n1', 'queue', values));
    expect(plot?.title).toBe('queue (2 s averages)');
    expect(plot?.times).toHaveLength(150_000);
    expect(new Set(plot?.lines['n1'])).toEqual(new Set([0.5]));
  });
});
