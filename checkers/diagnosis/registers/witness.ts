// Completes the steps of a diagnosis to a witness: operations that contradict one another whether or
// not the omitted writes took effect.

import { OUTCOME_INFO, OUTCOME_REFUSED } from '../../../src/history/columns.ts';
import { ABSENT } from '../../../src/history/value-pool.ts';
import { checkSync } from '../../linearizable/check.ts';
import { conflictingRows } from '../../linearizable/explain/explain.ts';
import { selectRows } from '../../linearizable/explain/prefix.ts';
import { type Patience, Situations } from '../../linearizable/explain/situations.ts';
import { smallestSet } from '../../smallest-set.ts';
import type { DiagnosisBudget } from '../classifier.ts';
import { sourcesOf } from './candidates.ts';
import type { KeyHistory } from './key-history.ts';
import type { Repair } from './repair.ts';
import { isFailed, type Step } from './steps.ts';

/** How many steps before the failure to try. Nearer ones are less likely to show another anomaly. */
const LOOKBACKS = [0, 4, 8, 16, 32, 128];

/** Search steps for one witness, which take about a tenth of a second. */
const SEARCH_STEPS_MAX = 300_000;

/** Like the rechecks of a diagnosis, the check of a prefix ends alike on every machine. */
const CONFIGURATIONS_MAX = 300_000;

/** Includes `named`. Returns only those if the budget ends before a witness is found. */
export function witnessOf(
  repair: Repair,
  named: readonly Step[],
  budget: DiagnosisBudget,
): readonly Step[] {
  const near = repair.history.isOverwritten ? nearWitness(repair, named) : undefined;
  return near ?? [...named, ...firstConflict(repair, named, budget)];
}

/** The steps that the assumptions removed belong to other anomalies, unless they are this one's. */
function isUsable({ history, failure, fits }: Repair, step: Step): boolean {
  return (
    history.has(step) || step === failure || fits.some(({ subjects }) => subjects.includes(step))
  );
}

function nearWitness(repair: Repair, named: readonly Step[]): readonly Step[] | undefined {
  const { history, failure } = repair;
  const patience: Patience = { steps: SEARCH_STEPS_MAX };
  const required = withSources(history, named);
  const end = history.positionAfter(failure.end);
  const rows = new Set(required.map(({ row }) => row));
  for (const lookback of LOOKBACKS) {
    const recent = history.steps.slice(Math.max(0, end - lookback), end);
    const usable = recent.filter((step) => isUsable(repair, step));
    const extra = withSources(history, usable).filter(({ row }) => !rows.has(row));
    const contradict = contradictionAmong(history, [...required, ...extra], patience);
    if (!contradict([...required, ...extra])) continue;
    const { kept } = smallestSet(extra, Infinity, (some) =>
      contradict([...required, ...some]) ? 'invalid' : 'valid',
    );
    return withDecisiveSources(history, [...required, ...withSources(history, kept)], patience);
  }
  return undefined;
}

/** Links of a chain of compare-and-sets to follow. More make a witness harder to read, not easier. */
const LINKS_MAX = 4;

/** Adds the writes on whose timing the contradiction depends, which a reader cannot know otherwise. */
function withDecisiveSources(
  history: KeyHistory,
  steps: readonly Step[],
  patience: Patience,
): readonly Step[] {
  let all = steps;
  for (let links = 0; links <= LINKS_MAX; links++) {
    const omitted = all
      .map((step) => (isFailed(step) ? [] : sourcesOf(history, step.sees, step)))
      .flatMap((sources) => (sources.length === 1 ? sources : []))
      .filter((source) => !all.includes(source));
    if (omitted.length === 0 || contradictionAmong(history, all, patience, omitted)(all))
      return all;
    all = [...all, ...omitted];
  }
  return steps;
}

/** Adds the last write of each value that a step saw, unless one of the steps wrote it. */
function withSources(history: KeyHistory, steps: readonly Step[]): Step[] {
  const all = new Set(steps);
  for (const step of steps) {
    if (isFailed(step) || step.sees === history.semantics.initial) continue;
    // A chain of compare-and-sets may span the history, so it ends with the source of another step.
    if (!step.isRead && steps.some((other) => other !== step && other.sees === step.sets)) continue;
    const sources = sourcesOf(history, step.sees, step);
    const last = sources.at(-1);
    if (last !== undefined && !sources.some((source) => all.has(source))) all.add(last);
  }
  return [...all];
}

/**
 * Returns whether some steps of `pool` contradict one another, with any of the other writes. Those in
 * `untimed` may take effect at any time after their call.
 */
function contradictionAmong(
  history: KeyHistory,
  pool: readonly Step[],
  patience: Patience,
  untimed: readonly Step[] = [],
): (steps: readonly Step[]) => boolean {
  const { columns, model } = history.semantics;
  const all = [...pool, ...untimed, ...writesThatMatter(history, pool)];
  const rows = [...new Set(all.map(({ row }) => row))].sort((a, b) => a - b);
  const positions = new Map(rows.map((row, at) => [row, at]));
  const part = selectRows(columns, rows);
  // If the source of an untimed write kept its timing, it would still date that write.
  const loose = untimed.length === 0 ? [] : [...untimed, ...writesThatMatter(history, untimed)];
  for (const { row } of loose.filter((step) => !pool.includes(step))) {
    const at = positions.get(row) ?? -1;
    part.outcome[at] = OUTCOME_INFO;
    part.return[at] = Infinity;
  }
  const situations = new Situations(part, model, patience);
  return (steps) =>
    situations.isSmall &&
    situations.contradict(
      [0],
      -Infinity,
      new Set(steps.map(({ row }) => positions.get(row) ?? -1)),
    );
}

/** The writes that can produce a state which a step of `pool` needs. */
function writesThatMatter(history: KeyHistory, pool: readonly Step[]): readonly Step[] {
  const { columns, family, initial } = history.semantics;
  const ends = pool.map(({ call, end }) => (end === Infinity ? call : end));
  const writes = history.steps
    .slice(0, history.positionAfter(Math.max(...ends)))
    .filter((step) => !step.isRead && !isFailed(step));
  // The result of a set's update also depends on the state.
  if (family === 'set') return writes;
  const needed = new Set<Step>();
  // Any other value explains a refusal, and each refusal needs at most one indeterminate write.
  const refusals = pool.filter(({ outcome }) => outcome === OUTCOME_REFUSED).length;
  if (refusals > 0) {
    const start = Math.min(...pool.map(({ call }) => call));
    const isOpen = ({ row }: Step): boolean => columns.outcome[row] === OUTCOME_INFO;
    const isSpare = (step: Step): boolean =>
      step.sees === ABSENT && !pool.some(({ sees }) => sees === step.sets);
    const spare = writes.filter(isSpare);
    for (const step of [
      ...writes.filter((each) => (isOpen(each) ? each.sees !== ABSENT : each.end >= start)),
      ...spare.filter(isOpen).slice(0, refusals),
      ...spare.filter((each) => !isOpen(each) && each.end < start).slice(-1),
    ])
      needed.add(step);
  }
  const values = new Set([initial, ...[...pool, ...needed].map(({ sees }) => sees)]);
  for (let size = -1; size < values.size;) {
    size = values.size;
    for (const step of writes.toReversed()) {
      if (!values.has(step.sets)) continue;
      needed.add(step);
      values.add(step.sees);
    }
  }
  return [...needed];
}

/** The checker's own conflict, in the key's history without the stale reads of other anomalies. */
function firstConflict(
  repair: Repair,
  named: readonly Step[],
  budget: DiagnosisBudget,
): readonly Step[] {
  const { history, failure } = repair;
  const { columns, model } = history.semantics;
  const steps = history.steps
    .slice(0, history.positionAfter(failure.end))
    .filter((step) => !step.isRead || isUsable(repair, step) || named.includes(step));
  const part = selectRows(
    columns,
    steps.map(({ row }) => row),
  );
  const limits = { ...budget, allowEmpty: true, configurationsMax: CONFIGURATIONS_MAX };
  const result = checkSync(part, model, limits);
  if (result.verdict !== 'invalid') return [];
  return conflictingRows(part, model, result, limits).map((row) => steps[row] as Step);
}
