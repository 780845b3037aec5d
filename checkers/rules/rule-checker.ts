// The checker of one business rule. A rule that is observed periodically must hold in every
// observation; any other must hold in the last one.

import { formatDuration } from '../../src/base/duration.ts';
import { objectIn } from '../../src/base/json.ts';
import type { Checker, CheckResult } from '../checker.ts';
import { type RecordedFault, recordedFaults } from '../fault-windows.ts';
import { checkEffects, showsEffect } from './effects.ts';
import { wasChecked, withEvidence } from './evidence.ts';
import { checkNoRows } from './no-rows.ts';
import type { Observation, Rule } from './rule.ts';
import { RuleLog } from './rule-log.ts';
import { checkSum } from './sum.ts';
import { checkChange } from './sum-change.ts';
import { traceOf } from './trace.ts';
import { checkUnclaimed } from './unclaimed-rows.ts';

/** Begins the reason for `unknown`, by which a sweep recognises this case. */
export const OBSERVATION_FAILED = 'the final observation failed: ';

export function ruleChecker(rule: Rule): Checker {
  return {
    name: rule.name,
    promise: null,
    needsCompleteRun: rule.everyMs === null,
    check(history) {
      const log = new RuleLog();
      for (const op of history) log.push(op);
      // The liveness phase is recorded like a fault.
      const faults = recordedFaults(history).filter(({ kind }) => kind !== 'liveness');
      return checkRule(rule, log, faults);
    },
  };
}

function checkRule(rule: Rule, log: RuleLog, faults: readonly RecordedFault[]): CheckResult {
  const { name, condition, everyMs, watchMs = 0 } = rule;
  const { observations, final } = log.observed(name);
  // Otherwise each observation would search all the others for an effect.
  const isBlind = 'action' in condition && !showsEffect(observations, log.identified(condition));
  const checked: Observation[] = [];
  if (everyMs !== null && !isBlind) {
    let doubted: CheckResult | null = null;
    let heldAt = 0;
    for (const observation of observations) {
      const result = checkObservation(rule, log, observation, faults, heldAt);
      if (result.verdict === 'valid') heldAt = observation.time;
      if (wasChecked(result)) checked.push(observation);
      if (result.verdict !== 'invalid') continue;
      const violation = withEvidence(result, rule, log, observation);
      if (violation.verdict === 'invalid') return violation;
      doubted ??= violation;
    }
    if (doubted !== null) return doubted;
  }
  const last = observations.at(-1);
  if (final?.type !== 'ok' || last === undefined) {
    if (final === null) return { verdict: 'unknown', reason: 'the final observation was not made' };
    return { verdict: 'unknown', reason: OBSERVATION_FAILED + (final.error?.text ?? final.type) };
  }
  const result = withEvidence(checkObservation(rule, log, last, faults), rule, log, last);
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

/** `faults` and `heldAt`, the time at which the rule last held, only explain a violation. */
export function checkObservation(
  { name, condition }: Rule,
  log: RuleLog,
  observation: Observation,
  faults: readonly RecordedFault[] = [],
  heldAt = 0,
): CheckResult {
  if (!hasList(name, log, observation) || (condition.kind === 'sum' && observation.notes.wasNull)) {
    const reason =
      'expected rows, got null or no list, which may hide an error; check value, or add absent: missing if this means an empty list';
    return { verdict: 'unknown', reason };
  }
  if (condition.kind === 'noRows' || condition.kind === 'passes')
    return checkNoRows(condition.kind, log, observation, faults, heldAt);
  if (condition.kind === 'change')
    return checkChange(name, condition.terms, log, observation, faults, heldAt);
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
  // A null is no proof that the sum was zero.
  if (result !== null && !(result.verdict === 'invalid' && baseline?.notes.wasNull)) return result;
  return { verdict: 'unknown', reason: 'the sum was not observed before the first action' };
}

/** Go encodes an empty list as null, or omits it. A list that starts as null and then gets rows shows this. */
function hasList(rule: string, log: RuleLog, { notes }: Observation): boolean {
  const first = log.baseline(rule)?.notes;
  const usual = first?.otherFields ?? (notes.wasNull ? [] : notes.otherFields);
  if (notes.otherFields?.some((name) => !usual?.includes(name))) return false;
  if (notes.wasNull !== true) return true;
  const startsAsNull = first?.wasNull === true;
  return startsAsNull && log.observed(rule).observations.some(({ rows }) => rows.length > 0);
}
