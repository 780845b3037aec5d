// Finds the actions and checks that a finished run has not tested.

import type { Rule } from '../../checkers/rules/rule.ts';
import type { RuleLog } from '../../checkers/rules/rule-log.ts';
import { clip, count } from '../../src/base/text.ts';
import type { Gaps } from '../probes.ts';
import type { ActionLoad } from './actions.ts';
import { isChecked } from './dependence.ts';
import { consumersOf, isUsedUp, remedyFor, wasContested } from './renewals.ts';
import { isOverwritable } from './symptoms.ts';

/** `from` is the index of the first event after the rehearsal. */
export function gapsOf(
  actions: readonly ActionLoad[],
  rules: readonly Rule[],
  lagging: readonly Rule[],
  log: RuleLog,
  from: number,
): Gaps {
  const soldOut = actions.filter(
    (action) => isUsedUp(log.actions(action.name)) && whyUntested(action, log, from) === null,
  );
  const hadRivals = ({ name }: ActionLoad): boolean => wasContested(log.actions(name));
  const untested = actions.flatMap((action) => {
    const isUncontested = soldOut.includes(action) && !hadRivals(action);
    const text = isUncontested ? soldOutText(action) : whyUntested(action, log, from);
    return text === null ? [] : { action, text, isNeeded: isChecked(action, actions, rules) };
  });
  return {
    untested: untested.filter(({ isNeeded }) => isNeeded).map(({ text }) => text),
    uncheckedActions: untested
      .filter(({ isNeeded }) => !isNeeded)
      .map(({ action, text }) => ({ name: action.name, text })),
    warnings: [
      ...soldOut.filter(hadRivals).map(soldOutText),
      ...actions.flatMap(({ name }) =>
        renewalWarnings(name, consumersOf(actions, name), rules, log),
      ),
      ...lagging.map(
        ({ name }) =>
          `the check ${name} never showed a new request; if it selects rows by age, remove that filter, because a stalled worker may go unnoticed`,
      ),
    ],
  };
}

function soldOutText(action: ActionLoad): string {
  return `the action ${action.name} kept being refused at the end, so a race for a last item may have been missed; ${remedyFor(action)}`;
}

function whyUntested(action: ActionLoad, log: RuleLog, from: number): string | null {
  const { name } = action;
  const later = log.actions(name).filter(({ invocation }) => invocation.index >= from);
  if (later.some(({ completion }) => completion?.type === 'ok')) return null;
  const problem = `the action ${name} succeeded only in the rehearsal`;
  const error = later.at(-1)?.completion?.error;
  if (error === undefined)
    return `${problem}, and was not sent again; raise --time-limit or --rate`;
  return `${problem}, and not in ${count(later.length, 'later request')} (${clip(error.text.trim() || error.code, 200)}); ${remedyFor(action)}`;
}

function renewalWarnings(
  name: string,
  consumers: readonly ActionLoad[],
  rules: readonly Rule[],
  log: RuleLog,
): readonly string[] {
  const isRefill = consumers.some(({ renewal }) => renewal?.isRefill);
  const erasable = rules
    .filter((rule) => isRefill && rule.everyMs === null && isOverwritable(rule))
    .map(
      (rule) =>
        `the check ${rule.name} is made only at the end, so ${name} may have erased a violation; use noRows: always or every, or create a new resource in each round`,
    );
  const hasRunOut = wasContested(consumers.flatMap((each) => log.actions(each.name)));
  if (hasRunOut || consumers.length === 0) return erasable;
  return [
    ...erasable,
    `no request for the resource of ${name} was refused while another succeeded, so clients may never have competed for its last item; renew a single item, and list the refusal in fail`,
  ];
}
