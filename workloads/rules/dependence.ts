// Decides whether the checks of a config depend on an action, so that a run has to test it.

import type { Rule } from '../../checkers/rules/rule.ts';
import type { ActionLoad } from './actions.ts';
import { consumersOf } from './renewals.ts';

/**
 * Only a check of ids, such as `exactlyOnce`, concerns one action alone. Any action can violate
 * `noRows` or a script, and a sum also claims that the actions outside its terms leave it unchanged.
 * Without checks, a sweep compares the changes of every action. `renewedBy` requests competition
 * between both of its actions.
 */
export function isChecked(
  { name, renewal }: ActionLoad,
  actions: readonly ActionLoad[],
  rules: readonly Rule[],
): boolean {
  if (rules.length === 0 || renewal !== undefined || consumersOf(actions, name).length > 0)
    return true;
  return rules.some(({ condition }) => !('action' in condition) || condition.action === name);
}

/** Whether an `allOrNothing` check names the action. */
export function isAtomic(action: string | null, rules: readonly Rule[]): boolean {
  return rules.some(
    ({ condition }) => condition.kind === 'allOrNothing' && condition.action === action,
  );
}
