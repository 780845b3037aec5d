// Lists what is wrong in a rule's latest observation, item by item, so that a sweep can relate each
// item to a fault. Symptoms only select the faults to try alone; verdicts come from the checkers.

import { OBSERVE, type Observation, type Rule } from '../../checkers/rules/rule.ts';
import { checkObservation } from '../../checkers/rules/rule-checker.ts';
import type { RuleLog } from '../../checkers/rules/rule-log.ts';
import { sumOf } from '../../checkers/rules/sum.ts';
import { amountsOf, isSubsetSum, total } from '../../checkers/rules/sum-change.ts';
import { type Json, objectIn } from '../../src/base/json.ts';
import { requestIdsIn } from '../../src/base/request-ids.ts';
import type { Symptom, SymptomReader } from '../probes.ts';
import { awaitedAction } from './background.ts';
import { isAtomic } from './dependence.ts';

/** Whether the rule describes a state, which a later request may overwrite. */
export function isOverwritable({ condition }: Rule): boolean {
  return condition.kind === 'noRows' || condition.kind === 'passes';
}

export function isSum({ condition }: Rule): boolean {
  return condition.kind === 'sum' || condition.kind === 'change';
}

/** `rules` are all rules of the workload. */
export function symptomReader(
  rule: Rule,
  log: RuleLog,
  rules: readonly Rule[] = [rule],
): SymptomReader {
  const { name, withinMs, lateMs } = rule;
  const hasParts = rule.condition.kind === 'allOrNothing';
  const drift = isSum(rule) ? new Drift(rule, log) : null;
  return {
    check: name,
    withinMs,
    lateMs,
    mustAlwaysHold: rule.everyMs !== null,
    isOverwritable: isOverwritable(rule),
    isAtomic: hasParts || isAtomic(awaitedAction(rule), rules),
    hasParts,
    probe: { f: OBSERVE, key: name },
    mayLackEffect() {
      const acknowledged = log.lastAcknowledged(awaitedAction(rule) ?? '')?.completion?.index ?? -1;
      const observed = log.observed(name).observations.at(-1)?.invoked ?? 0;
      return drift !== null || hasParts || acknowledged > observed;
    },
    read(quietMs = Number.POSITIVE_INFINITY) {
      const { observations, finalSince = Number.POSITIVE_INFINITY } = log.observed(name);
      const observation =
        observations.find(({ time }) => time >= finalSince + quietMs * 1e6) ?? observations.at(-1);
      if (observation === undefined) return [];
      return drift?.read(observation) ?? symptomsIn(rule, log, observation);
    },
    accept: () => drift?.accept(),
  };
}

function symptomsIn(rule: Rule, log: RuleLog, observation: Observation): readonly Symptom[] {
  const result = checkObservation(rule, log, observation);
  if (result.verdict !== 'invalid') return [];
  const ids = new Map(log.allActions().map(({ id, invocation }) => [invocation.index, id]));
  const known = new Set(ids.values());
  return result.anomalies.flatMap(({ kind, details }): readonly Symptom[] => {
    const { actions, transactions } = objectIn(details);
    const symptom = (request: string | undefined): Symptom =>
      request === undefined
        ? { kind, key: kind, hidesOthers: true }
        : { kind, key: `${kind} ${request}`, request };
    if (Array.isArray(transactions)) {
      return transactions.map(String).map((gid) => {
        const request = requestIdsIn(gid).find((id) => known.has(id));
        return request === undefined ? { kind, key: `${kind} ${gid}` } : symptom(request);
      });
    }
    if (Array.isArray(actions))
      return actions.map((each: Json) => symptom(ids.get(Number(objectIn(each)['operation']))));
    if (rule.condition.kind !== 'noRows') return [symptom(undefined)];
    return observation.rows.map((row) =>
      symptom(requestIdsIn(JSON.stringify(row)).find((id) => known.has(id))),
    );
  });
}

/** The sum without the acknowledged amounts, and the indeterminate amounts since then. */
interface Step {
  readonly from: bigint;
  readonly open: readonly bigint[];
  readonly key: string;
}

interface Reading {
  readonly residue: bigint;
  readonly index: number;
  readonly unexplained: readonly Step[];
}

/**
 * Compares a sum with its previous value instead of its first. Otherwise the many indeterminate
 * requests of a sweep would explain any total, and two errors could cancel each other.
 */
class Drift {
  readonly #rule: Rule;
  readonly #log: RuleLog;
  #accepted: Reading | null = null;
  #latest: Reading | null = null;

  constructor(rule: Rule, log: RuleLog) {
    this.#rule = rule;
    this.#log = log;
  }

  accept(): void {
    this.#accepted = this.#latest;
  }

  read(observation: Observation): readonly Symptom[] {
    const { name, condition } = this.#rule;
    const terms = condition.kind === 'change' ? condition.terms : [];
    const first = this.#log.baseline(name) ?? observation;
    const { residue: from, index } = this.#accepted ?? { residue: sumOf(first.rows), index: 0 };
    const { acknowledged } = amountsOf(terms, this.#log, observation);
    const { open } = amountsOf(terms, this.#log, observation, index);
    const residue = sumOf(observation.rows) - total(acknowledged);
    const steps = [...(this.#accepted?.unexplained ?? []), { from, open, key: String(index) }];
    const explained = steps.findLastIndex((step) => explains(step, residue));
    const unexplained = explained < 0 ? steps : steps.slice(0, explained);
    this.#latest = { residue, index: observation.completed, unexplained };
    return unexplained.map(({ key }) => ({ kind: 'sum-not-conserved', key }));
  }
}

function explains({ from, open }: Step, residue: bigint): boolean {
  const lowest = from + total(open.filter((amount) => amount < 0n));
  return isSubsetSum(
    residue - lowest,
    open.map((amount) => (amount < 0n ? -amount : amount)),
  );
}
