// Two checks of one action each allow either outcome of a request that timed out, so neither fails if
// that request took effect in only one of their stores.

import { countIds } from '../../checkers/rules/ids.ts';
import type { EffectCondition, Rule } from '../../checkers/rules/rule.ts';
import type { RuleChecker } from '../../checkers/rules/rule-checker.ts';
import { RuleLog } from '../../checkers/rules/rule-log.ts';
import { objectIn } from '../../src/base/json.ts';
import { count } from '../../src/base/text.ts';
import { awaitedAction } from './background.ts';
import { isAtomic } from './dependence.ts';

/** Adds a warning to the result of `rule` if a later rule of its action has other requests. */
export function warnOfDisagreement(
  checker: RuleChecker,
  rule: Rule,
  rules: readonly Rule[],
): RuleChecker {
  const action = awaitedAction(rule);
  const others = rules
    .slice(rules.indexOf(rule) + 1)
    .filter((other) => awaitedAction(other) === action && byOf(other) === byOf(rule));
  if (action === null || isAtomic(action, rules) || others.length === 0) return checker;
  return {
    ...checker,
    check(history) {
      const result = checker.check(history);
      if (result.verdict !== 'valid') return result;
      const log = new RuleLog();
      for (const op of history) log.push(op);
      const found = others.flatMap((other) => disagreementOf(rule, other, log) ?? []);
      if (found.length === 0) return result;
      const { warnings = [], ...statistics } = objectIn(result.statistics);
      return { ...result, statistics: { ...statistics, warnings: [warnings, found].flat() } };
    },
  };
}

function byOf({ condition }: Rule): string | undefined {
  return (condition as EffectCondition).by;
}

function disagreementOf(one: Rule, other: Rule, log: RuleLog): string | null {
  const condition = one.condition as EffectCondition;
  const actions = log.identified(condition);
  const known = new Set(actions.map(({ id }) => id));
  const [first, second] = [one, other].map(({ name }) => {
    const { observations, final } = log.observed(name);
    return final?.type === 'ok' ? countIds(observations.at(-1)?.rows ?? [], known) : null;
  });
  if (!first || !second) return null;
  // The checks themselves report an acknowledged request that is missing.
  const split = actions.filter(
    ({ id, completion }) => completion?.type !== 'ok' && first.has(id) !== second.has(id),
  );
  const id = split[0]?.id;
  if (id === undefined) return null;
  const [has, lacks] = first.has(id) ? [one, other] : [other, one];
  const by = condition.by === undefined ? '' : `by: ${condition.by}, `;
  return `${count(split.length, 'unacknowledged request')} took effect only in part, such as ${id}, which ${has.name} saw and ${lacks.name} did not; to fail on that, add the check \`atomic: { allOrNothing: ${condition.action}, ${by}parts: [${one.name}, ${other.name}] }\``;
}
