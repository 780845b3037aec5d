// The checker of one business rule. A rule that is observed periodically must hold in every
// observation; any other must hold in the last one.

import { formatDuration } from '../../src/base/duration.ts';
import { objectIn } from '../../src/base/json.ts';
import type { History } from '../../src/history/types.ts';
import type { Checker, CheckResult } from '../checker.ts';
import { type RecordedFault, recordedFaults } from '../fault-windows.ts';
import { firstOfEachKind } from '../first-of-each-kind.ts';
import { checkAllOrNothing } from './all-or-nothing.ts';
import { checkEffects, showsEffect } from './effects.ts';
import { withEvidence } from './evidence.ts';
import { checkNoRows } from './no-rows.ts';
import { checkPartialLists } from './partial-lists.ts';
import { effectScan } from './periodic/effect-scan.ts';
import type { Scan } from './periodic/scan.ts';
import { changeScan, sumScan } from './periodic/sum-scan.ts';
import type { Observation, Rule } from './rule.ts';
import { RuleLog } from './rule-log.ts';
import { checkSum, isDoubtfulZero } from './sum.ts';
import { checkChange } from './sum-change.ts';
import { traceOf } from './trace.ts';
import { checkUnclaimed } from './unclaimed-rows.ts';

export interface RuleChecker extends Checker {
  check(history: History): CheckResult;
}

export function ruleChecker(rule: Rule): RuleChecker {
  return {
    name: rule.name,
    promise: null,
    needsCompleteRun: rule.everyMs === null,
    check(history) {
      const log = new RuleLog();
      for (const op of history) log.push(op);
      // The liveness phase is recorded like a fault.
      const faults = recordedFaults(history).filter(({ kind }) => kind !== 'liveness');
      return checkPartialLists(rule, log, faults) ?? checkRule(rule, log, faults);
    },
  };
}

export function checkRule(rule: Rule, log: RuleLog, faults: readonly RecordedFault[]): CheckResult {
  const { name, everyMs, watchMs = 0 } = rule;
  const { observations, final, damagedAt } = log.observed(name);
  if (damagedAt !== undefined) {
    const reason = `the history is damaged: event ${damagedAt} has neither rows nor the changes since the previous observation`;
    return { verdict: 'unknown', reason };
  }
  const checked: Observation[] = [];
  if (everyMs !== null) {
    const scan = scanOf(rule, log);
    let doubted: CheckResult | null = null;
    let heldAt = 0;
    for (const observation of observations) {
      const finding = scan(observation);
      if (finding === 'unchecked' || whyNoList(rule, log, observation) !== null) continue;
      checked.push(observation);
      if (finding === 'passed') heldAt = observation.time;
      if (finding === 'passed' || (finding === 'doubtful' && doubted !== null)) continue;
      const result = checkObservation(rule, log, observation, faults, heldAt);
      if (result.verdict !== 'invalid') continue;
      const violation = withEvidence(result, rule, log, observation);
      if (violation.verdict === 'invalid') return withLaterKinds(violation, rule, log, faults);
      doubted ??= violation;
    }
    if (doubted !== null) return doubted;
  }
  const last = observations.at(-1);
  if (final?.type !== 'ok' || last === undefined) {
    if (final === null) return { verdict: 'unknown', reason: 'the final observation was not made' };
    const response = final.error?.text ?? final.type;
    const reason = `the final observation failed: ${response}`;
    return { verdict: 'unknown', reason, cause: 'observation-failed', response };
  }
  const result = withEvidence(checkLast(rule, log, last, faults), rule, log, last);
  if (result.verdict !== 'valid') return result;
  const isDuringRun = (each: Observation): boolean =>
    each.invoked > log.firstAction && each.phase === 'main';
  if (everyMs !== null && !checked.some(isDuringRun)) {
    return { verdict: 'unknown', reason: 'no periodic observation succeeded during the run' };
  }
  if (log.watchedMs(name) >= watchMs) return result;
  return {
    verdict: 'unknown',
    reason: `the run ended before the watch of ${formatDuration(watchMs)} did`,
  };
}

function checkLast(
  rule: Rule,
  log: RuleLog,
  last: Observation,
  faults: readonly RecordedFault[],
): CheckResult {
  const { name, condition } = rule;
  if (condition.kind !== 'allOrNothing') return checkObservation(rule, log, last, faults);
  // One observation cannot tell a request that is stuck from one in progress.
  const previous = log.observed(name).observations.at(-2) ?? { ...last, rows: [] };
  return checkAllOrNothing(name, condition, log, last, faults, previous);
}

/** Adds the other kinds of anomaly in the last observation, so that the first cannot hide them. */
function withLaterKinds(
  first: CheckResult & { readonly verdict: 'invalid' },
  rule: Rule,
  log: RuleLog,
  faults: readonly RecordedFault[],
): CheckResult {
  const last = log.observed(rule.name).observations.at(-1) as Observation;
  const later = withEvidence(checkObservation(rule, log, last, faults), rule, log, last);
  if (later.verdict !== 'invalid') return first;
  return { ...first, anomalies: firstOfEachKind([...first.anomalies, ...later.anomalies]) };
}

export function scanOf({ name, condition }: Rule, log: RuleLog): Scan {
  if (condition.kind === 'sum') return sumScan(condition.total, log.baseline(name));
  if (condition.kind === 'change') return changeScan(name, condition.terms, log);
  if (condition.kind === 'allOrNothing') return () => 'unchecked';
  if (!('action' in condition)) return ({ size }) => (size === 0 ? 'passed' : 'violated');
  return showsEffect(log.observed(name).observations, log.identified(condition))
    ? effectScan(name, condition, log)
    : () => 'unchecked';
}

/** `faults` and `heldAt`, the time at which the rule last held, only explain a violation. */
export function checkObservation(
  rule: Rule,
  log: RuleLog,
  observation: Observation,
  faults: readonly RecordedFault[] = [],
  heldAt = 0,
): CheckResult {
  const { name, condition } = rule;
  const reason = whyNoList(rule, log, observation);
  if (reason !== null) return { verdict: 'unknown', reason };
  if (condition.kind === 'noRows' || condition.kind === 'passes')
    return checkNoRows(condition.kind, log, observation, faults, heldAt);
  if (condition.kind === 'change')
    return checkChange(name, condition.terms, log, observation, faults, heldAt);
  if (condition.kind === 'allOrNothing')
    return checkAllOrNothing(name, condition, log, observation, faults);
  if (condition.kind !== 'sum') {
    const { observations } = log.observed(name);
    const result = checkEffects(
      condition,
      log.identified(condition),
      observation,
      observations,
      faults,
    );
    if (result.verdict !== 'valid') return result;
    const unclaimed = checkUnclaimed(name, condition, log, observation, faults);
    return {
      ...result,
      ...unclaimed,
      statistics: { ...objectIn(result.statistics), ...objectIn(unclaimed?.statistics) },
    };
  }
  const trace = traceOf([], observation, faults, heldAt);
  if (condition.total !== 'unchanged') return checkSum([condition.total], observation, trace);
  const baseline = log.baseline(name);
  const result = baseline && checkSum(baseline.rows, observation, trace);
  if (result !== null && !(result.verdict === 'invalid' && isDoubtfulZero(baseline))) return result;
  return { verdict: 'unknown', reason: 'the sum was not observed before the first action' };
}

/** Null if the response counts as a list. */
function whyNoList(
  { name, condition }: Rule,
  log: RuleLog,
  observation: Observation,
): string | null {
  const { wasNull, title, mayBePartial } = observation.notes;
  if (!hasList(name, log, observation) || (condition.kind === 'sum' && wasNull))
    return 'expected rows, got null or no list, which may hide an error; check value, or add absent: missing if this means an empty list';
  if (condition.kind !== 'noRows' || observation.size > 0 || title === undefined) return null;
  const usual = log.baseline(name)?.notes.title ?? title;
  // A title may contain a count or a page number.
  const wordsOf = (text: string): string => text.replace(/page|\P{L}/giu, '');
  return wordsOf(title) === wordsOf(usual)
    ? null
    : `the title changed from "${usual}" to "${title}", and ${mayBePartial}`;
}

/** Go encodes an empty list as null, or omits it. A list that starts as null and then gets rows shows this. */
function hasList(rule: string, log: RuleLog, { notes }: Observation): boolean {
  const first = log.baseline(rule)?.notes;
  const usual = first?.otherFields ?? (notes.wasNull ? [] : notes.otherFields);
  if (notes.otherFields?.some((name) => !usual?.includes(name))) return false;
  if (notes.wasNull !== true) return true;
  const startsAsNull = first?.wasNull === true;
  return startsAsNull && log.observed(rule).hasRows === true;
}
