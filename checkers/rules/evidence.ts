// Describes what a check saw, and decides whether it could have failed. A check that holds only
// because its observation is blind must not pass silently.

import { formatDuration } from '../../src/base/duration.ts';
import { type JsonObject, objectIn } from '../../src/base/json.ts';
import { count, formatNumber } from '../../src/base/text.ts';
import type { CheckResult } from '../checker.ts';
import { type AtomicCounts, PARTIAL_EFFECT } from './all-or-nothing.ts';
import type { EffectCounts } from './effects.ts';
import { labelOf } from './part-rows.ts';
import type { AtomicCondition, EffectCondition, Observation, Rule } from './rule.ts';
import type { RuleLog } from './rule-log.ts';

const USUAL_PAGE_SIZES = [10, 20, 25, 30, 50, 100, 200, 250, 500, 1_000];
/** A limit cuts off the newest or the oldest requests. A saga rarely cancels this many in a row. */
const CUT_REQUESTS_MIN = 10;
/** Few configs make more than nine of ten requests fail on purpose. */
const ABSENT_PER_COMPLETE_MAX = 10;
/** More rows could explain a missing id or amount, but no other violation. */
const EXPLAINED_BY_MORE_ROWS = ['lost-effect', 'sum-not-conserved', PARTIAL_EFFECT];

interface Evidence {
  /** Follows "saw". */
  readonly saw: string;
  readonly warning?: string;
  /** Why the rule is `unknown`. */
  readonly doubt?: string | undefined;
}

/** False if the rows did not have the form that the condition needs. */
export function wasChecked({ verdict, statistics }: CheckResult): boolean {
  return verdict !== 'unknown' || statistics !== undefined;
}

/** Adds the statistics `judged` and `warnings` to the result of the deciding observation. */
export function withEvidence(
  result: CheckResult,
  rule: Rule,
  log: RuleLog,
  observation: Observation,
): CheckResult {
  if (!wasChecked(result)) return result;
  const counts = objectIn(result.statistics);
  const holds = result.verdict === 'valid';
  const { saw, warning, doubt } = evidenceOf(rule, log, observation, counts, holds);
  const { stderr, unlisted } = observation.notes;
  const warnings = [
    warning ?? [],
    partialListWarning(result, rule, log, observation) ?? [],
    counts['unclaimed'] === undefined
      ? []
      : `${count(Number(counts['unclaimed']), 'row')} with an unknown id may be from indeterminate requests, or duplicates; observe {id} to be sure`,
    stderr === undefined ? [] : `the command wrote to stderr: ${stderr}`,
    unlisted === undefined ? [] : `the prepared transactions of ${unlisted} could not be listed`,
  ].flat();
  const watched = holds && rule.watchMs ? `, and watched for ${formatDuration(rule.watchMs)}` : '';
  const statistics = {
    ...counts,
    judged: `${rule.name} saw ${saw}${watched}`,
    ...(warnings.length > 0 && { warnings }),
  };
  const isDefinite =
    result.verdict === 'invalid' &&
    result.anomalies.some(({ kind }) => !EXPLAINED_BY_MORE_ROWS.includes(kind));
  return doubt === undefined || isDefinite
    ? { ...result, statistics }
    : { verdict: 'unknown', reason: doubt, statistics };
}

/** For a result that depends on a list whose completeness the history cannot show. */
function partialListWarning(
  { verdict }: CheckResult,
  { name, condition }: Rule,
  log: RuleLog,
  { notes }: Observation,
): string | undefined {
  if (verdict === 'valid') return condition.kind === 'noRows' ? notes.mayBePartial : undefined;
  const usesBaseline =
    condition.kind === 'change' || ('by' in condition && condition.by !== undefined);
  const atStart = usesBaseline ? log.baseline(name)?.notes.mayBePartial : undefined;
  return atStart && `before the first action, ${atStart}`;
}

/** Whether unread rows may hold this many missing ids. */
export function mayHideIds({ size, notes }: Observation, missing: number): boolean {
  return missing > 0 && (notes.mayBePartial !== undefined || (notes.total ?? 0) >= size + missing);
}

/** Whether unread rows may hold the amounts of some of the acknowledged requests. */
export function mayHideAmounts({ size, notes }: Observation, acknowledged: number): boolean {
  return (
    notes.mayBePartial !== undefined ||
    (notes.total !== undefined && looksLimited(size, acknowledged))
  );
}

function looksLimited(rows: number, acknowledged: number): boolean {
  return USUAL_PAGE_SIZES.includes(rows) && rows < acknowledged;
}

function evidenceOf(
  { name, condition, isUnlimited }: Rule,
  log: RuleLog,
  observation: Observation,
  counts: JsonObject,
  holds: boolean,
): Evidence {
  const { observations } = log.observed(name);
  if (condition.kind === 'noRows') return rowEvidence(observations);
  if (condition.kind === 'passes') return passEvidence(observations);
  if (condition.kind === 'change') return amountEvidence(counts, observation, holds);
  const pageSizes = isUnlimited ? [] : USUAL_PAGE_SIZES;
  if (condition.kind === 'allOrNothing')
    return atomicEvidence(condition, counts as AtomicCounts, observation, pageSizes);
  if (condition.kind !== 'sum')
    return idEvidence(condition, counts as EffectCounts, observation, holds, pageSizes);
  const saw = `a sum of ${counts['sum']} over ${count(observation.size, 'row')}`;
  return holds
    ? { saw, ...changeEvidence(observations, log.baseline(name)) }
    : { saw, doubt: observation.notes.mayBePartial };
}

function idEvidence(
  { kind, action }: EffectCondition,
  { acknowledged, observedAcknowledged, failed }: EffectCounts,
  observation: Observation,
  holds: boolean,
  pageSizes: readonly number[],
): Evidence {
  const { size: rows, notes } = observation;
  const failures = kind === 'notIfFailed' ? `, and looked for ${count(failed, 'failed id')}` : '';
  const saw = `${formatNumber(observedAcknowledged)} of ${count(acknowledged, 'acknowledged id')}${failures}`;
  if (kind === 'notIfFailed' && failed === 0) {
    return { saw, warning: `no ${action} failed, so notIfFailed had nothing to check` };
  }
  if (observedAcknowledged === acknowledged) return { saw };
  // The rest of the list may hold the missing ids, or duplicates.
  const hasMore = mayHideIds(observation, acknowledged - observedAcknowledged);
  const isCut = holds && pageSizes.includes(rows) && observedAcknowledged * 2 < acknowledged;
  if (hasMore || isCut) {
    const sign = hasMore ? `of a total of ${notes.total}` : 'and most ids are missing';
    return {
      saw,
      doubt:
        notes.mayBePartial ??
        `the list seems to be a first page: it has ${count(rows, 'row')} ${sign}; add next, {page} or {offset}, or query the database`,
    };
  }
  if (pageSizes.includes(rows)) {
    return {
      saw,
      warning: `exactly ${count(rows, 'row')} were returned; check that the list has no limit`,
    };
  }
  if (!holds) return { saw };
  return {
    saw,
    warning: `${kind} allows missing ids; check that the observation returns all rows`,
  };
}

function atomicEvidence(
  { parts }: AtomicCondition,
  { complete, absent, partial, compensated, acknowledgedAbsent, missingInRow }: AtomicCounts,
  { rows, notes }: Observation,
  pageSizes: readonly number[],
): Evidence {
  const undone = compensated > 0 ? ` (${formatNumber(compensated)} compensated)` : '';
  const some = partial > 0 ? `, ${formatNumber(partial)} in some` : '';
  const saw = `${count(complete, 'request')} in all ${parts.length} parts${some} and ${formatNumber(absent)} in none${undone}`;
  const sizeOf = (label: string): number =>
    rows.filter((pair) => Array.isArray(pair) && pair[0] === label).length;
  const unused = parts.find(
    ({ name, hasCompensation }) => hasCompensation && sizeOf(labelOf(name, 'compensation')) === 0,
  );
  const limited = parts.find(({ name }) => pageSizes.includes(sizeOf(name)));
  // The unread rows may be those of a request that timed out, or a compensation.
  if (notes.mayBePartial !== undefined) return { saw, doubt: notes.mayBePartial };
  if (partial + acknowledgedAbsent > 0 && limited !== undefined) {
    const text = `the part ${limited.name} returned exactly ${count(sizeOf(limited.name), 'row')}; check that its list has no limit`;
    const isCut = partial > complete || missingInRow >= CUT_REQUESTS_MIN;
    return isCut ? { saw, doubt: text } : { saw, warning: text };
  }
  if (acknowledgedAbsent > ABSENT_PER_COMPLETE_MAX * complete)
    return {
      saw,
      warning: 'nearly all acknowledged requests are in no part; check the filters of the parts',
    };
  if (unused === undefined || partial === 0) return { saw };
  return { saw, warning: `the compensation of ${unused.name} had no rows; check its observation` };
}

function rowEvidence(observations: readonly Observation[]): Evidence {
  const withRows = observations.filter(({ size }) => size > 0).length;
  const all = count(observations.length, 'observation');
  if (withRows > 0) return { saw: `rows in ${formatNumber(withRows)} of ${all}` };
  return {
    saw: `no rows in ${all}`,
    warning: 'it never saw a row, so a mistake in its filter would go unnoticed',
  };
}

function passEvidence(observations: readonly Observation[]): Evidence {
  const passed = observations.filter(({ size }) => size === 0).length;
  const saw = `${formatNumber(passed)} of ${count(observations.length, 'run')} pass`;
  return passed > 0 ? { saw } : { saw, warning: 'it also failed before the first action' };
}

function amountEvidence(
  { change, requests, range, acknowledged }: JsonObject,
  observation: Observation,
  holds: boolean,
): Evidence {
  const { size: rows, notes } = observation;
  const saw = `a change of ${change} after ${requests}`;
  if (holds) {
    const warning = `indeterminate requests can hide an error of up to ${range}; also run with --nemesis none`;
    return range === '0' ? { saw } : { saw, warning };
  }
  const text = `exactly ${count(rows, 'row')} were returned; check that the list has no limit`;
  if (mayHideAmounts(observation, Number(acknowledged)))
    return { saw, doubt: notes.mayBePartial ?? text };
  return looksLimited(rows, Number(acknowledged)) ? { saw, warning: text } : { saw };
}

/** A sum is conserved trivially if the actions change nothing. */
function changeEvidence(
  observations: readonly Observation[],
  baseline: Observation | null,
): Omit<Evidence, 'saw'> {
  const [first, ...later] = observations.filter(({ size }) => size > 0 || baseline?.size === 0);
  const changed = later.filter(({ changes }) => changes.added.length + changes.removed.length > 0);
  const differs = (textOf: (rows: readonly string[]) => string): boolean => {
    const start = textOf(first?.rows.map(String) ?? []);
    return changed.some(({ rows }) => textOf(rows.map(String)) !== start);
  };
  if (differs((rows) => rows.toSorted().join())) return {};
  const unproven = 'so the actions may have had no effect';
  if (later.some(({ changes }) => changes.reordered) || differs((rows) => rows.join())) {
    return { warning: `only the order of its rows changed, ${unproven}` };
  }
  if (baseline === null) return { warning: `it saw no change in its rows, ${unproven}` };
  if (baseline.rows.length === 1) {
    return {
      warning: 'a single total cannot show that the actions had an effect; select its parts',
    };
  }
  return {
    doubt: `the observed rows never changed, ${unproven}; check that the statuses in ok mean success (a redirect may lead to a login page), and that the actions change these rows`,
  };
}
