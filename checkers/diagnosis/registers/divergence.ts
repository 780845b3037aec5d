// Finds periods in which two groups of nodes each served their own copy of a register. One such
// assumption replaces the stale reads and lost writes of that period.

import { ABSENT } from '../../../src/history/value-pool.ts';
import { groupBy } from '../../group-by.ts';
import { sourcesOf } from './candidates.ts';
import type { Evidence } from './evidence.ts';
import type { KeyHistory } from './key-history.ts';
import type { Rechecker } from './recheck.ts';
import type { Repair } from './repair.ts';
import { isOk, type Step } from './steps.ts';

export interface Divergence {
  /** For each group, a read of its own write that contradicts the other group. */
  readonly sides: readonly { readonly nodes: readonly string[]; readonly read: Served }[];
  readonly replaces: readonly Repair[];
}

/** A successful step, and the only write of the value that it saw. */
interface Served {
  readonly step: Step;
  readonly node: string;
  readonly source: Step | undefined;
}

/** Steps of which none saw a value that the other group wrote in the same period. */
interface Period {
  readonly served: readonly Served[];
  /** The first step that did. */
  readonly merge: Step | undefined;
}

/** Seven nodes have 63 divisions. In a larger cluster, only single nodes are split off. */
const DIVIDED_NODES_MAX = 7;

/** A lagging replica can return its own write once by chance, so each group must do it twice. */
const OWN_VALUES_MIN = 2;

/** With one copy, half of all reads see the other group's write, so ten miss it once in 1,000. */
const SEPARATE_VALUES_MIN = 5;

/** Checking an event takes about as long as looking at this many steps of a period. */
const STEPS_PER_EVENT = 20;

/** `repairs` are those of one key. */
export function divergences(
  history: KeyHistory,
  repairs: readonly Repair[],
  evidence: Evidence,
  rechecker: Rechecker,
): Divergence[] {
  const open = new Map(repairs.filter(sawOldValue).map((repair) => [repair.failure, repair]));
  const affected = new Set([...open.keys()].map((step) => evidence.nodeOf(step)));
  if (!history.isOverwritten || open.size < 2 || affected.has(undefined)) return [];
  const all = history.steps.filter(isOk).map((step): Served => {
    const sources = sourcesOf(history, step.sees, step);
    const source = sources.length === 1 ? sources[0] : undefined;
    return { step, node: evidence.nodeOf(step) ?? '', source };
  });
  const found: Divergence[] = [];
  for (const group of divisions([...new Set(all.map(({ node }) => node))].sort())) {
    for (const { served, merge } of periods(all, group)) {
      // Periods overlap, by as many steps as a replica lags.
      rechecker.spend(served.length / STEPS_PER_EVENT);
      const steps = [...served.map(({ step }) => step), ...(merge ? [merge] : [])];
      const replaces = steps.flatMap((step) => open.get(step) ?? []);
      if (replaces.length < 2) continue;
      const [one, other] = groupBy(served, ({ node }) => group.has(node)).values();
      if (one === undefined || other === undefined) continue;
      const reads =
        readsPastWrites(one, other) ??
        longSeparation(one, other) ??
        (merge ? undefined : finalDisagreement(one, other));
      if (!reads || ![one, other].every((side) => rechecker.isValid(alone(history, side))))
        continue;
      for (const { failure } of replaces) open.delete(failure);
      const sides = [one, other].map((side, at) => ({
        nodes: [...new Set(side.map(({ node }) => node))].sort(),
        read: reads[at] as Served,
      }));
      found.push({ sides, replaces });
    }
  }
  return found;
}

function sawOldValue({ fits }: Repair): boolean {
  return fits.some(({ hypothesis }) => hypothesis === 'stale-read' || hypothesis === 'lost-write');
}

/** One group of each division of the nodes into two. */
function divisions(nodes: readonly string[]): ReadonlySet<string>[] {
  if (nodes.length > DIVIDED_NODES_MAX) return nodes.map((node) => new Set([node]));
  return Array.from(
    { length: 2 ** (nodes.length - 1) - 1 },
    (_, mask) => new Set(nodes.filter((_, bit) => ((mask + 1) >> bit) & 1)),
  );
}

function* periods(all: readonly Served[], group: ReadonlySet<string>): Generator<Period> {
  const positions = new Map<Step | undefined, number>(all.map(({ step }, at) => [step, at]));
  // The latest of its own writes that each group saw. A divergence needs one on both sides.
  const latestOwn = { inside: -1, outside: -1 };
  let start = 0;
  for (const [at, { step, node, source }] of all.entries()) {
    const written = positions.get(source) ?? -1;
    if (written < start) continue;
    const side = group.has(node) ? 'inside' : 'outside';
    if (group.has((all[written] as Served).node) === group.has(node)) {
      latestOwn[side] = Math.max(latestOwn[side], written);
      continue;
    }
    if (Math.min(latestOwn.inside, latestOwn.outside) >= start)
      yield { served: all.slice(start, at), merge: step };
    start = written + 1;
  }
  yield { served: all.slice(start), merge: undefined };
}

function ownReads(side: readonly Served[]): Served[] {
  const steps = new Set<Step | undefined>(side.map(({ step }) => step));
  return side.filter(({ source }) => steps.has(source));
}

/** Both groups repeatedly read their own write after the other group overwrote it. */
function readsPastWrites(one: readonly Served[], other: readonly Served[]): Served[] | undefined {
  const first = (side: readonly Served[], opposite: readonly Served[]): Served | undefined => {
    const bySource = new Map<Step | undefined, Served>();
    const writes = opposite.map(({ step }) => step).filter(({ isRead }) => !isRead);
    let next = 0;
    for (const read of ownReads(side)) {
      while ((writes[next]?.call ?? Infinity) <= (read.source as Step).end) next++;
      if ((writes[next]?.end ?? Infinity) < read.step.call) bySource.set(read.source, read);
    }
    return bySource.size >= OWN_VALUES_MIN ? [...bySource.values()][0] : undefined;
  };
  const reads = [first(one, other), first(other, one)].filter((read) => read !== undefined);
  return reads.length === 2 ? reads : undefined;
}

/** At the same time, both groups read many of their own writes, and none of the other's. */
function longSeparation(one: readonly Served[], other: readonly Served[]): Served[] | undefined {
  const sides = [ownReads(one), ownReads(other)];
  const from = Math.max(...sides.map((reads) => reads[0]?.step.call ?? Infinity));
  const until = Math.min(...sides.map((reads) => reads.at(-1)?.step.call ?? -Infinity));
  const during = sides.map((reads) =>
    reads.filter(({ step }) => step.call >= from && step.call <= until),
  );
  const isLong = during.every(
    (reads) => new Set(reads.map(({ source }) => source)).size >= SEPARATE_VALUES_MIN,
  );
  return isLong ? during.map((reads) => reads[reads.length >> 1] as Served) : undefined;
}

/** After the last write, both groups keep reading their own write, in turns. */
function finalDisagreement(one: readonly Served[], other: readonly Served[]): Served[] | undefined {
  const quiet = [...one, ...other].reduce(
    (latest, { step }) => (step.isRead ? latest : Math.max(latest, step.end)),
    -Infinity,
  );
  const [a = [], b = []] = [one, other].map((side) =>
    ownReads(side).filter(({ step }) => step.call > quiet),
  );
  const outlasts = (side: readonly Served[], opposite: readonly Served[]): boolean =>
    side.length > 1 && (side.at(-1) as Served).step.call > (opposite[0]?.step.end ?? Infinity);
  return outlasts(a, b) && outlasts(b, a) ? [...a.slice(-1), ...b.slice(-1)] : undefined;
}

/** The steps of one group, and the writes from outside the period that it saw. */
function alone(history: KeyHistory, side: readonly Served[]): Step[] {
  const own = new Set(side.map(({ step }) => step));
  const inherited = new Set(
    side.flatMap(({ source }) => (source && !own.has(source) ? source : [])),
  );
  const write = (step: Step): Step =>
    step.sees === ABSENT ? step : history.semantics.assignment(step.sets, step);
  return [...own, ...[...inherited].map(write)];
}
