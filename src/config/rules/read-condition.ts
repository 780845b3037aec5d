// Reads the condition of a check. Each error is an `InputError` with the position.

import {
  type AtomicPart,
  type Condition,
  EFFECT_KINDS,
  type SumTerm,
} from '../../../checkers/rules/rule.ts';
import { hintFor } from '../../base/suggest.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { capturedBy } from '../steps/read-step.ts';
import { theOneOf } from './fields.ts';
import type { ReadAction } from './read-actions.ts';

const ID_KINDS = [...EFFECT_KINDS, 'allOrNothing'] as const;
const KINDS = [...ID_KINDS, 'sum', 'noRows'] as const;

/** `canDecide`: the observation is a script or a function, which needs no condition. */
export function readCondition(
  at: LocatedValue,
  actions: readonly ReadAction[],
  canDecide: boolean,
  parts: readonly AtomicPart[] = [],
): Condition {
  const by = at.field('by');
  if (by !== null && ID_KINDS.every((kind) => at.field(kind) === null)) {
    throw by.problem(`by needs one of ${ID_KINDS.join(', ')}`, 'remove it');
  }
  if (canDecide && KINDS.every((kind) => at.field(kind) === null)) return { kind: 'passes' };
  const kind = theOneOf(at, KINDS);
  const field = at.field(kind) as LocatedValue;
  if (kind === 'noRows') return { kind };
  if (kind === 'sum') {
    if (typeof field.value === 'number' || field.value === 'unchanged')
      return { kind, total: field.value };
    const terms = (field.isList ? field.items() : [field]).map((term) => readTerm(term, actions));
    return { kind: 'change', terms };
  }
  const { load, steps } = actionOf(field, field.text(), actions);
  const subject = { action: load.name, request: load.request };
  const condition = kind === 'allOrNothing' ? { kind, ...subject, parts } : { kind, ...subject };
  if (by !== null && by.text() !== 'id') {
    if (capturedBy(steps).includes(by.text())) return { ...condition, by: by.text() };
    throw by.problem(
      `by: the action ${load.name} does not capture ${by.text()}`,
      hintFor(by.text(), ['id', ...capturedBy(steps)]),
    );
  }
  if (steps.some(({ uses }) => uses.includes('id'))) return condition;
  const hint = 'put "{id}" into its path, headers or body, or name a capture with by';
  throw field.problem(`${kind}: the action ${load.name} does not send {id}`, hint);
}

/** `buy.amount`, `-refund.amount`, or `like` for 1 each time. */
function readTerm(at: LocatedValue, actions: readonly ReadAction[]): SumTerm {
  const [, minus, action = '', value] = /^(-?)([^.]*)(?:\.(.*))?$/s.exec(at.text()) ?? [];
  const { load, steps } = actionOf(at, action, actions);
  const sign = minus === '' ? 1 : -1;
  if (value === undefined) return { action, sign };
  const choice = Object.hasOwn(load.values, value) ? load.values[value] : undefined;
  if (choice === undefined) {
    throw at.problem(
      `sum: the action ${action} has no value ${value}`,
      `name one of its values, or write sum: ${action} to count requests`,
    );
  }
  if (
    !('min' in choice) &&
    !choice.every((each) => /^-?\d+(\.\d{1,6})?$/.test(`${each}`) && typeof each !== 'object')
  ) {
    throw at.problem(`sum: expected numbers with at most six decimal places in ${action}.${value}`);
  }
  // A single value states a fixed price.
  const isFixed = !('min' in choice) && choice.length === 1;
  if (!isFixed && !steps.some(({ uses }) => uses.includes(value))) {
    throw at.problem(`sum: the action ${action} does not send {${value}}`);
  }
  return { action, value, sign };
}

function actionOf(at: LocatedValue, name: string, actions: readonly ReadAction[]): ReadAction {
  const names = actions.map(({ load }) => load.name);
  const action = actions[names.indexOf(name)];
  if (action !== undefined) return action;
  throw at.problem(
    `unknown action ${name}`,
    hintFor(name, at.key === 'sum' ? [...names, 'unchanged'] : names),
  );
}
