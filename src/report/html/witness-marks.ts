// The marks of a finding's witness, and the periods of its run in which strips show them.

import { formatMoment } from '../../base/duration.ts';
import type { History } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { type Finding, recordedMoment } from '../failure/anomaly-details.ts';
import { nodeOf, operationsAt, outcomeText, requestText, type Span } from '../operations.ts';

/** Each mark takes a row. The cause is usually at the start of a witness, and the symptom at its end. */
const MARKS_MAX = 8;
/** Shows the roles before a mark or a fault. */
const MARGIN_NS = 1e9;
/** Across a longer pause, an election would be too narrow to see, so the strip is split. */
const PAUSE_NS = 15e9;
/** Bounds a strip under a fault that lasts for the whole run. Few scenarios are longer. */
const REACH_NS = 90e9;
/** Such as a write, a read that saw it, and a read that missed it. */
const PERIODS_MAX = 3;

/** An operation from its invocation to its completion, or the moment of a finding without any. */
export interface WitnessMark extends Span {
  /** Undefined if the run did not record it. */
  readonly node: string | undefined;
  /** `#262`, or the kind of the anomaly. */
  readonly name: string;
  readonly text: string;
  readonly outcome?: string;
  /** Of an operation: the index of its invocation. */
  readonly index?: number;
}

/** Adds the nodes that a simulation of a bundled system stores with its results instead. */
export function withReplyNodes(history: History, { replyNodes = {} }: RunResults): History {
  return history.map((op) => {
    const node = replyNodes[op.index];
    return node === undefined ? op : { ...op, node };
  });
}

export function witnessMarks(
  { anomaly }: Finding,
  history: History,
  { faults }: Pick<RunResults, 'faults'>,
): readonly WitnessMark[] {
  const operations = operationsAt(history, anomaly.ops).map((operation): WitnessMark => {
    const { invoke, completion } = operation;
    return {
      ...{ from: invoke.time, to: (completion ?? invoke).time, index: invoke.index },
      node: nodeOf(operation),
      name: `#${invoke.index}`,
      text: requestText(operation),
      outcome: outcomeText(operation),
    };
  });
  const moment = recordedMoment(anomaly);
  if (moment === null) return operations;
  const { time, nodes } = moment;
  // A failed recovery records when its fault was healed, not when it failed.
  const isHealing = faults.some(({ healedAt }) => healedAt === time);
  const text = `${isHealing ? 'since' : 'at'} ${formatMoment(time)}`;
  const moments = (nodes.length > 0 ? nodes : [undefined]).map(
    (node): WitnessMark => ({ from: time, to: time, node, name: anomaly.kind, text }),
  );
  return [...moments, ...operations];
}

export function abridgedMarks(marks: readonly WitnessMark[]): readonly WitnessMark[] {
  return marks.toSpliced(MARKS_MAX / 2, Math.max(0, marks.length - MARKS_MAX));
}

/** A mark is drawn where it ends. */
export function marksIn({ from, to }: Span, marks: readonly WitnessMark[]): readonly WitnessMark[] {
  return marks.filter((mark) => mark.to >= from && mark.to <= to);
}

export function overlaps(a: Span, b: Span): boolean {
  return a.from <= b.to && a.to >= b.from;
}

/**
 * Each moment, with the `contexts` that it overlaps or else shortly follows. These are the run's
 * scenarios or faults. The periods are in order, and lie within `run`.
 */
export function periodsAround(
  moments: readonly Span[],
  contexts: readonly Span[],
  run: Span,
): readonly Span[] {
  const periods: Span[] = [];
  const windows = moments.map((moment) => windowOf(moment, contexts));
  for (const window of windows.sort((a, b) => a.from - b.from)) {
    const last = periods.at(-1);
    if (last === undefined || window.from - last.to > PAUSE_NS) periods.push(window);
    else periods.splice(-1, 1, hull([last, window]));
  }
  return periods
    .toSpliced(PERIODS_MAX - 1, Math.max(0, periods.length - PERIODS_MAX))
    .map(({ from, to }) => ({ from: Math.max(run.from, from), to: Math.min(run.to, to) }))
    .filter(({ from, to }) => to > from);
}

function windowOf(moment: Span, contexts: readonly Span[]): Span {
  const during = contexts.filter((each) => overlaps(each, moment));
  const before = contexts
    .filter(({ to }) => to < moment.from && moment.from - to <= PAUSE_NS)
    .sort((a, b) => b.to - a.to);
  const { from, to } = hull([moment, ...(during.length > 0 ? during : before.slice(0, 1))]);
  return {
    from: Math.max(from, moment.to - REACH_NS) - MARGIN_NS,
    to: Math.min(to, moment.to + REACH_NS) + MARGIN_NS,
  };
}

function hull(spans: readonly Span[]): Span {
  return spans.reduce((a, b) => ({ from: Math.min(a.from, b.from), to: Math.max(a.to, b.to) }));
}
