// The probes of a workload of business rules.

import type { Rule } from '../../checkers/rules/rule.ts';
import type { RuleLog } from '../../checkers/rules/rule-log.ts';
import type { Random } from '../../src/base/random.ts';
import type { OpTemplate } from '../../src/generator/template.ts';
import type { Probes } from '../probes.ts';
import { type ActionLoad, allowed, valuesOf } from './actions.ts';
import { backgroundWatches, mayLag } from './background.ts';
import { isChecked } from './dependence.ts';
import { finalObservations, isViolated } from './final-observations.ts';
import { gapsOf } from './gaps.ts';
import { rehearsal } from './rehearsal.ts';
import { inRound, isUsedUp, remedyFor, turnsOf } from './renewals.ts';
import { inRounds } from './rounds.ts';
import { symptomReader } from './symptoms.ts';
import { variantsOf } from './variants.ts';

/** Beyond the serial numbers of the regular load. An integer id still fits into 32 bits. */
const FIRST_REHEARSED = 1_000_000_000;
/** A shrunk run rehearses anew but replays its other probes, so their ids must not meet. */
const FIRST_PROBED = 1_010_000_000;

export interface RuleProbes extends Probes {
  /** The rules on which a recovery relied, although they may show a stalled worker only later. */
  lagging(): readonly Rule[];
}

export function ruleProbes(
  random: Random,
  actions: readonly ActionLoad[],
  rules: readonly Rule[],
  log: RuleLog,
  observationMs: number,
): RuleProbes {
  const proven = new Set<string>();
  const names = actions.map(({ name }) => name);
  const actionOf = (f: string): ActionLoad => actions[names.indexOf(f)] as ActionLoad;
  const requestsFrom = (first: number): Probes['request'] => {
    const draws = random.fork(`probes ${first}`);
    let serial = first;
    return (f, values = {}): OpTemplate => {
      const action = actionOf(f);
      const value = { ...valuesOf(draws, action, serial++), ...allowed(action, values) };
      return inRound({ f, value }, action, log);
    };
  };
  // An observation that has never worked is reported by its check, and not blamed on a fault.
  const wasObserved = ({ name }: Rule): boolean => log.observed(name).observations.length > 0;
  const request = requestsFrom(FIRST_PROBED);
  let watched: readonly Rule[] = [];
  const lagging = (among = watched): readonly Rule[] => among.filter((rule) => mayLag(rule, log));
  return {
    request,
    lagging,
    renewalOf: (f) => actionOf(f).renewal?.action,
    remedyFor: (f) => remedyFor(actionOf(f)),
    isChecked: (f) => isChecked(actionOf(f), actions, rules),
    usedUp: () => names.filter((name) => isUsedUp(log.actions(name))),
    turns: (wanted) => turnsOf(actions, wanted),
    useHistory: (read) => log.useHistory(read),
    inRounds: (load) => inRounds(load, { actions, rules, log, request }),
    gaps: (from, precedesFaults) =>
      gapsOf(actions, rules, lagging(precedesFaults ? rules : watched), log, from),
    variants() {
      const draws = random.fork('variants');
      return draws.shuffle(
        actions.flatMap((each) =>
          variantsOf(draws, each).map((values) => ({ action: each.name, values })),
        ),
      );
    },
    readSymptoms: () => rules.map((rule) => symptomReader(rule, log, rules)),
    rehearse: (limitMs, concurrency = 1) =>
      rehearsal(
        { actions, rules, log, observationMs, proven, request: requestsFrom(FIRST_REHEARSED) },
        limitMs,
        concurrency,
      ),
    observeFinally: (patience) => finalObservations(rules, log, lagging(), patience),
    hasViolation: () => rules.some((rule) => isViolated(rule, log)),
    watchBackground() {
      watched = rules.filter(wasObserved);
      return backgroundWatches(watched, names, proven);
    },
  };
}
