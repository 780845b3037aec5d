// The probes of a workload of business rules.

import type { Rule } from '../../checkers/rules/rule.ts';
import type { RuleLog } from '../../checkers/rules/rule-log.ts';
import type { Random } from '../../src/base/random.ts';
import type { OpTemplate } from '../../src/generator/template.ts';
import type { Probes } from '../probes.ts';
import { type ActionLoad, allowed, valuesOf } from './actions.ts';
import { backgroundWatches } from './background.ts';
import { rehearsal } from './rehearsal.ts';
import { symptomReader } from './symptoms.ts';
import { variantsOf } from './variants.ts';

/** Beyond the serial numbers of the regular load. An integer id still fits into 32 bits. */
const FIRST_REHEARSED = 1_000_000_000;
/** A shrunk run rehearses anew but replays its other probes, so their ids must not meet. */
const FIRST_PROBED = 1_010_000_000;

export function ruleProbes(
  random: Random,
  actions: readonly ActionLoad[],
  rules: readonly Rule[],
  log: RuleLog,
  observationMs: number,
): Probes {
  const proven = new Set<string>();
  const names = actions.map(({ name }) => name);
  const requestsFrom = (first: number): Probes['request'] => {
    const draws = random.fork(`probes ${first}`);
    let serial = first;
    return (f, values = {}): OpTemplate => {
      const action = actions[names.indexOf(f)] as ActionLoad;
      return { f, value: { ...valuesOf(draws, action, serial++), ...allowed(action, values) } };
    };
  };
  // An observation that has never worked is reported by its check, and not blamed on a fault.
  const wasObserved = ({ name }: Rule): boolean => log.observed(name).observations.length > 0;
  return {
    request: requestsFrom(FIRST_PROBED),
    variants() {
      const draws = random.fork('variants');
      return draws.shuffle(
        actions.flatMap((each) =>
          variantsOf(draws, each).map((values) => ({ action: each.name, values })),
        ),
      );
    },
    readSymptoms: () => rules.map((rule) => symptomReader(rule, log)),
    rehearse: (limitMs) =>
      rehearsal(
        { actions, rules, log, observationMs, proven, request: requestsFrom(FIRST_REHEARSED) },
        limitMs,
      ),
    watchBackground: () => backgroundWatches(rules.filter(wasObserved), names, proven),
  };
}
