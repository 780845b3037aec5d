// Relates the actions that use up a resource to the actions that renew it.

import type { Action, RuleLog } from '../../checkers/rules/rule-log.ts';
import { objectIn } from '../../src/base/json.ts';
import type { OpTemplate } from '../../src/generator/template.ts';
import { isExpectedError } from '../../src/history/expected-error.ts';
import { type ActionLoad, allowed } from './actions.ts';

/** Fewer refusals in a row may be bad luck, and so may a few times as many as before. */
const USED_UP = { refusals: 20, factor: 5 };

/** What to do about an action that keeps being refused. */
export function remedyFor({ renewal }: ActionLoad): string {
  return renewal === undefined
    ? 'if it uses up a resource such as stock, add an action that renews it, and name that in renewedBy'
    : `check that ${renewal.action} renews its resource`;
}

function wasRefused({ completion }: Action): boolean {
  return completion?.error !== undefined && isExpectedError(completion, true);
}

/** Whether a refused request overlapped an acknowledged one of the same round. */
export function wasContested(requests: readonly Action[]): boolean {
  const ends = new Map<unknown, { won: number; lost: number }>();
  for (const request of requests.toSorted((a, b) => a.invocation.index - b.invocation.index)) {
    const { invocation, completion } = request;
    if (completion === null || (completion.type !== 'ok' && !wasRefused(request))) continue;
    const { round } = objectIn(invocation.value);
    const end = ends.get(round) ?? { won: -1, lost: -1 };
    const outcome = completion.type === 'ok' ? 'won' : 'lost';
    end[outcome] = Math.max(end[outcome], completion.index);
    if (Math.min(end.won, end.lost) > invocation.index) return true;
    ends.set(round, end);
  }
  return false;
}

/** Whether the requests of an action end in an unusually long series of refusals. */
export function isUsedUp(requests: readonly Action[]): boolean {
  let [series, longest] = [0, 0];
  for (const request of requests) {
    if (wasRefused(request)) series++;
    else [series, longest] = [0, Math.max(longest, series)];
  }
  return series >= USED_UP.refusals + USED_UP.factor * longest;
}

/** The actions that `name` renews. */
export function consumersOf(actions: readonly ActionLoad[], name: string): readonly ActionLoad[] {
  return actions.filter(({ renewal }) => renewal?.action === name);
}

/** Directs a request to the resource of the latest acknowledged renewal. No other is known to exist. */
export function inRound(op: OpTemplate, action: ActionLoad, log: RuleLog): OpTemplate {
  const latest = action.renewal && log.lastAcknowledged(action.renewal.action);
  if (latest === undefined) return op;
  const { id: round = null, ...values } = objectIn(latest.invocation.value);
  return { f: op.f, value: { ...objectIn(op.value), ...allowed(action, values), round } };
}

/**
 * An order of requests in which each of `names` can succeed. A renewed action follows its renewal.
 * All actions on that resource come next, because one may depend on another.
 */
export function turnsOf(actions: readonly ActionLoad[], names: readonly string[]): string[] {
  return actions.flatMap(({ name, renewal }) => {
    const isImplied = consumersOf(actions, name).some((each) => names.includes(each.name));
    if (!names.includes(name) || isImplied) return [];
    if (renewal === undefined) return name;
    return [renewal.action, name, ...consumersOf(actions, renewal.action).map((each) => each.name)];
  });
}
