// The checker of one business rule. A rule that is observed periodically must hold in every
// observation; any other must hold in the last one.

import { clip } from '../../src/base/text.ts';
import type { Checker, CheckResult } from '../checker.ts';
import { type RecordedFault, recordedFaults } from '../fault-windows.ts';
import { checkEffects } from './effects.ts';
import type { Observation, Rule } from './rule.ts';
import { RuleLog } from './rule-log.ts';
import { checkSum } from './sum.ts';

export function ruleChecker(rule: Rule): Checker {
  return {
    name: rule.name,
    promise: null,
    check(history) {
      const log = new RuleLog();
      for (const op of history) log.push(op);
      return checkRule(rule, log, recordedFaults(history));
    },
  };
}

function checkRule(rule: Rule, log: RuleLog, faults: readonly RecordedFault[]): CheckResult {
  const { observations, final } = log.observed(rule.name);
  if (rule.everyMs !== null) {
    for (const observation of observations) {
      const result = checkObservation(rule, log, observation, faults);
      if (result.verdict === 'invalid') return result;
    }
  }
  const last = observations.at(-1);
  if (final?.type !== 'ok' || last === undefined) {
    const why = final === null ? 'was not made' : `failed: ${final.error?.text ?? final.type}`;
    return { verdict: 'unknown', reason: `the final observation ${why}` };
  }
  const result = checkObservation(rule, log, last, faults);
  const isDuringRun = ({ invoked, isFinal }: Observation): boolean =>
    invoked > log.firstAction && !isFinal;
  if (result.verdict === 'valid' && rule.everyMs !== null && !observations.some(isDuringRun)) {
    return { verdict: 'unknown', reason: 'no periodic observation succeeded during the run' };
  }
  return result;
}

export function checkObservation(
  { name, condition }: Rule,
  log: RuleLog,
  observation: Observation,
  faults: readonly RecordedFault[] = [],
): CheckResult {
  if (condition.kind === 'noRows') return checkNoRows(observation);
  if (condition.kind !== 'sum') {
    return checkEffects(condition, log.actions(condition.action), observation, faults);
  }
  if (condition.total !== 'unchanged') return checkSum([condition.total], observation);
  const [first] = log.observed(name).observations;
  if (first !== undefined && first.completed < log.firstAction) {
    return checkSum(first.rows, observation);
  }
  return { verdict: 'unknown', reason: 'the sum was not observed before the first action' };
}

function checkNoRows({ rows, invoked, completed }: Observation): CheckResult {
  if (rows.length === 0) return { verdict: 'valid' };
  const summary = `expected no rows, got ${clip(JSON.stringify(rows), 300)}`;
  const anomaly = { kind: 'unexpected-rows', summary, ops: [invoked, completed] };
  return { verdict: 'invalid', anomalies: [anomaly] };
}
