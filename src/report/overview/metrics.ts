// What nodes count and measure, as plots: all of it, and the few series that moved most around what
// broke. Whoever looks for the reason begins there.

import type { OverTime } from '../../../checkers/checker.ts';
import { growthOf, isBase, isBucket } from '../../base/growth.ts';
import type { MetricLine } from '../../run/metrics/metric-log.ts';
import type { Span } from '../operations.ts';

const SHOWN_MAX = 4;
/** Figures of all series together that a page holds: about a megabyte. */
const FIGURES_MAX = 200_000;
const DIGITS = 6;
const SECOND_NS = 1e9;
/** What counts as around it, and what as before; nanoseconds. */
const AROUND_NS = 0.8 * SECOND_NS;
const BEFORE_NS = 6 * SECOND_NS;
/** Moves that are less are noise: so many standard deviations. */
const MOVE_MIN = 2;
/** A series that stands still has none: so much of its mean counts as one. */
const STILL = 0.1;

/** One metric on one node: by second, null where it was not read. */
type Series = (number | null)[];

interface Move {
  readonly name: string;
  readonly node: string;
  readonly from: number;
  readonly to: number;
  /** In standard deviations of what it was before. */
  readonly size: number;
}

/**
 * By metric one plot with a line for each node. What only grows is shown by the second, and sums by
 * their average. Where nothing broke, there is no moment to look at, and nothing is shown.
 * The plots start at `startNs`; no line may be earlier.
 */
export function movedMost(
  lines: readonly MetricLine[],
  span: Span | null,
  startNs = 0,
): readonly OverTime[] {
  if (span === null) return [];
  const moves: Move[] = [];
  const first = Math.floor(startNs / SECOND_NS);
  const byName = seriesOf(lines, first);
  for (const [name, nodes] of byName) {
    const own = [...nodes].flatMap(([node, series]) => moveOf(name, node, series, first, span));
    const largest = own.sort((one, other) => other.size - one.size)[0];
    if (largest !== undefined) moves.push(largest);
  }
  return moves
    .sort((one, other) => other.size - one.size)
    .slice(0, SHOWN_MAX)
    .map(({ name, node, from, to }) => {
      const title = `${name}: ${node} went from ${brief(from)} to ${brief(to)} around the violation`;
      return plotOf(title, byName.get(name) ?? new Map(), first, 1);
    });
}

/** The same of every metric, by name. Of a long run they show the means of several seconds. */
export function allMetrics(lines: readonly MetricLine[], startNs = 0): readonly OverTime[] {
  const first = Math.floor(startNs / SECOND_NS);
  const byName = [...seriesOf(lines, first)].sort(([one], [other]) => (one < other ? -1 : 1));
  const figures = byName.reduce((sum, [, nodes]) => sum + nodes.size * secondsOf(nodes), 0);
  const step = Math.ceil(figures / FIGURES_MAX);
  const note = step > 1 ? ` (${step} s averages)` : '';
  return byName.map(([name, nodes]) => plotOf(name + note, nodes, first, step));
}

/** One figure for every `step` seconds. */
function plotOf(
  title: string,
  nodes: ReadonlyMap<string, Series>,
  first: number,
  step: number,
): OverTime {
  const length = Math.ceil(secondsOf(nodes) / step);
  const seconds = Array.from({ length }, (_, place) => place * step);
  const lineOf = (series: Series): Series =>
    seconds.map((second) => {
      const read = series.slice(second, second + step).filter((value) => value !== null);
      return read.length === 0 ? null : Number(meanOf(read).toPrecision(DIGITS));
    });
  return {
    title,
    unit: '',
    times: seconds.map((second) => (first + second) * SECOND_NS),
    lines: Object.fromEntries([...nodes].map(([node, series]) => [node, lineOf(series)])),
  };
}

const secondsOf = (nodes: ReadonlyMap<string, Series>): number =>
  Math.max(...[...nodes.values()].map((series) => series.length));

/** From what it was before to what is furthest from that. */
function moveOf(
  name: string,
  node: string,
  series: Series,
  first: number,
  span: Span,
): readonly Move[] {
  const within = (from: number, to: number): readonly number[] =>
    series.filter((value, second): value is number => {
      const time = (first + second) * SECOND_NS;
      return value !== null && time >= from && time < to;
    });
  const start = span.from - AROUND_NS;
  const before = within(start - BEFORE_NS, start);
  const inside = within(start, span.to + AROUND_NS);
  if (inside.length === 0 || before.length < 2) return [];
  const from = meanOf(before);
  const deviation = meanOf(before.map((value) => (value - from) ** 2)) ** 0.5;
  const to = inside.reduce((far, one) => (Math.abs(one - from) > Math.abs(far - from) ? one : far));
  const size = Math.abs(to - from) / (deviation + STILL * Math.abs(from) + Number.EPSILON);
  return size < MOVE_MIN ? [] : [{ name, node, from, to, size }];
}

/** By name and node. Each series starts at the second `first`. */
function seriesOf(lines: readonly MetricLine[], first: number): Map<string, Map<string, Series>> {
  const byName = new Map<string, Map<string, Series>>();
  const last = new Map<string, MetricLine>();
  for (const line of lines) {
    const before = last.get(line.node);
    last.set(line.node, line);
    for (const [name, value] of figuresOf(line, before)) {
      const nodes = byName.get(name) ?? new Map<string, Series>();
      byName.set(name, nodes);
      const series = nodes.get(line.node) ?? [];
      nodes.set(line.node, series);
      const second = Math.floor(line.time / SECOND_NS) - first;
      while (series.length < second) series.push(null);
      series[second] = value;
    }
  }
  for (const [name, nodes] of byName) {
    if (![...nodes.values()].every(onlyGrows)) continue;
    byName.delete(name);
    const growth = [...nodes].map(([node, series]) => [node, growthIn(series)] as const);
    byName.set(`${name} a second`, new Map(growth));
  }
  return byName;
}

/** A length of a log, say: what it shows is how fast it grows, and when it does not. */
function onlyGrows(series: Series): boolean {
  const steps = growthIn(series).filter((step) => step !== null);
  const up = steps.filter((step) => step > 0).length;
  return steps.every((step) => step >= 0) && 2 * up > steps.length;
}

const growthIn = (series: Series): Series =>
  series.map((value, second) => {
    const before = series[second - 1] ?? null;
    return value === null || before === null ? null : value - before;
  });

/** What a line says, against the one before it of the same node. */
export function figuresOf(
  { time, values }: MetricLine,
  before: MetricLine | undefined,
): readonly (readonly [name: string, value: number])[] {
  const seconds = isBase(before) ? (time - before.time) / SECOND_NS : 0;
  const grownBy = (name: string): number => growthOf(values[name] ?? 0, before?.values[name]);
  return Object.entries(values).flatMap(([name, value]): [string, number][] => {
    const [, base, kind] = /^(.*)_(total|count|sum)$/.exec(name) ?? [];
    if (kind === undefined) return isBucket(name) ? [] : [[name, value]];
    // Without a sum it is no histogram, but how many there are of something at the moment.
    if (kind === 'count' && !(`${base}_sum` in values)) return [[name, value]];
    if (seconds === 0) return [];
    if (kind !== 'sum') return [[`${name} a second`, grownBy(name) / seconds]];
    const times = grownBy(`${base}_count`);
    return times === 0 ? [] : [[`${base} on average`, grownBy(name) / times]];
  });
}

const meanOf = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

const brief = (value: number): string => String(Number(value.toPrecision(3)));
