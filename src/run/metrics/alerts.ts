// Alert rules, in the words of Prometheus as far as one line needs them, held against what a run
// has recorded:
//
//   sum(leads) < 1 for 2s
//   rate(commit) < 1 for 3s
//   average(disk_sync_seconds) > 0.1
//   quantile(0.99, answer_seconds) > 0.5
//
// Without `sum`, `max` or `min` a rule holds as soon as it does for one node.

import { parseDuration } from '../../base/duration.ts';
import { UsageError } from '../../base/errors.ts';
import { growthOf, isBase, quantileOf } from '../../base/growth.ts';
import type { MetricLine } from './metric-log.ts';

const RULE =
  /^(?:(sum|max|min)\s*\(\s*)?(?:(rate|average)\s*\(\s*|quantile\s*\(\s*(0?\.\d+)\s*,\s*)?([a-z_:][\w:]*)\s*(\)?)\s*(\)?)\s*(<=|>=|==|!=|<|>)\s*(-?\d+(?:\.\d+)?)(?:\s+for\s+(\S+))?$/i;

const comparisons: Readonly<Record<string, (one: number, other: number) => boolean>> = {
  '<': (one, other) => one < other,
  '>': (one, other) => one > other,
  '<=': (one, other) => one <= other,
  '>=': (one, other) => one >= other,
  '==': (one, other) => one === other,
  '!=': (one, other) => one !== other,
};

const aggregates: Readonly<Record<string, (values: readonly number[]) => number>> = {
  sum: (values) => values.reduce((sum, value) => sum + value, 0),
  max: (values) => Math.max(...values),
  min: (values) => Math.min(...values),
};

export interface Rule {
  /** The name of what it looks at. */
  readonly series: string;
  /** Whether a reading has that, as a number or as a histogram. */
  reads(line: MetricLine): boolean;
  /** Whether it holds for these values, by node; false where there are none. */
  holds(values: readonly number[]): boolean;
  /** The value of one node, from its last two readings; null where it cannot be told. */
  valueOf(line: MetricLine, before: MetricLine | undefined): number | null;
  /** How long it must hold without a break. */
  readonly forMs: number;
}

/** Throws a `UsageError` that names the rule. */
export function parseRule(text: string): Rule {
  const [
    whole,
    aggregate = '',
    counted,
    part,
    name = '',
    first,
    second,
    comparison = '',
    limit,
    duration,
  ] = RULE.exec(text.trim()) ?? [];
  const change = part === undefined ? counted?.toLowerCase() : Number(part);
  const opened = Number(aggregate !== '') + Number(change !== undefined);
  const closed = Number(first === ')') + Number(second === ')');
  const forMs = duration === undefined ? 0 : parseDuration(duration);
  if (whole === undefined || opened !== closed || forMs === null) {
    throw new UsageError({
      message: `'${text}' is not a valid alert rule`,
      hint: 'example: rate(commit) < 1 for 2s; other functions: average(…), quantile(0.99, …), sum(…), max(…), min(…)',
    });
  }
  const compare = comparisons[comparison] as (one: number, other: number) => boolean;
  const isBroken = (value: number): boolean => compare(value, Number(limit));
  const combine = aggregates[aggregate.toLowerCase()];
  return {
    forMs,
    series: name,
    reads: ({ values }) => [name, `${name}_count`].some((each) => Object.hasOwn(values, each)),
    holds: (values) =>
      values.length > 0 &&
      (combine === undefined ? values.some(isBroken) : isBroken(combine(values))),
    valueOf: (line, before) => figureOf(name, change, line, before),
  };
}

function figureOf(
  name: string,
  change: string | number | undefined,
  { time, values }: MetricLine,
  before: MetricLine | undefined,
): number | null {
  if (change === undefined) return values[name] ?? null;
  if (!isBase(before)) return null;
  if (typeof change === 'number') return quantileOf(change, name, values, before.values);
  const grownBy = (counter: string): number | null => {
    const now = values[counter];
    return now === undefined ? null : growthOf(now, before.values[counter]);
  };
  if (change === 'rate') {
    const growth = grownBy(name);
    return growth === null ? null : growth / ((time - before.time) / 1e9);
  }
  const [sum, times] = [grownBy(`${name}_sum`), grownBy(`${name}_count`)];
  return sum === null || times === null || times === 0 ? null : sum / times;
}

/** From when to when an alert was on; nanoseconds since the start of the run. */
export interface Firing {
  readonly from: number;
  readonly until: number;
}

/** `lines` are in order of time, those of one reading under one time. */
export function firingsOf(rule: Rule, lines: readonly MetricLine[]): readonly Firing[] {
  const last = new Map<string, MetricLine>();
  const readings = new Map<number, number[]>();
  for (const line of lines) {
    const value = rule.valueOf(line, last.get(line.node));
    last.set(line.node, line);
    const values = readings.get(line.time) ?? [];
    readings.set(line.time, values);
    if (value !== null) values.push(value);
  }
  const firings: Firing[] = [];
  let since: number | null = null;
  for (const [time, values] of readings) {
    if (!rule.holds(values)) {
      since = null;
      continue;
    }
    since ??= time;
    if (time - since < rule.forMs * 1e6) continue;
    const open = firings.at(-1);
    const goesOn = open !== undefined && open.from >= since;
    if (goesOn) firings[firings.length - 1] = { ...open, until: time };
    else firings.push({ from: time, until: time });
  }
  return firings;
}
