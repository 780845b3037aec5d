// Makes clients compete for a renewed resource. The requests for it are held back until there are
// enough for a round: the renewal, and then all of them at once.

import { OBSERVE, type Rule } from '../../checkers/rules/rule.ts';
import type { RuleLog } from '../../checkers/rules/rule-log.ts';
import type { Generator } from '../../src/generator/generator.ts';
import { nothing } from '../../src/generator/nothing.ts';
import { pending, perform } from '../../src/generator/step.ts';
import type { OpTemplate } from '../../src/generator/template.ts';
import type { ActionLoad } from './actions.ts';
import { burst, needsClients, RIVALS } from './burst.ts';
import { inRound } from './renewals.ts';
import { isOverwritable } from './symptoms.ts';

export interface RoundsParts {
  readonly actions: readonly ActionLoad[];
  readonly rules: readonly Rule[];
  readonly log: RuleLog;
  readonly request: (f: string) => OpTemplate;
}

interface Held {
  readonly op: OpTemplate;
  readonly action: ActionLoad;
}

/** `paced` passes its events to the log. Its other operations continue during a round. */
export function inRounds(paced: Generator, parts: RoundsParts): Generator {
  const renewed = parts.actions.filter(({ renewal }) => renewal !== undefined);
  const around = (load: Generator, held: readonly Held[], round: Generator): Generator => ({
    next(context) {
      const own = round.next(context);
      if (own.kind === 'op') return perform(own.op, around(load, held, own.rest));
      const renewal = held.at(-1)?.action.renewal?.action;
      const rivals = held.filter(({ action }) => action.renewal?.action === renewal);
      if (renewal !== undefined && rivals.length === RIVALS) {
        if (own.kind === 'pending') return pending(this);
        const others = held.filter((each) => !rivals.includes(each));
        return around(load, others, roundOf(renewal, rivals, parts)).next(context);
      }
      if (needsClients(round)) return pending(this);
      const step = load.next(context);
      if (step.kind === 'done') return own.kind === 'done' ? step : pending(this);
      if (step.kind === 'pending') return pending(around(step.rest, held, round), step.wake);
      const { op, rest } = step;
      if (op.time > context.time) return pending(this, op.time);
      const action = renewed.find(({ name }) => name === op.f);
      if (action === undefined) return perform(op, around(rest, held, round));
      return around(rest, [...held, { op, action }], round).next(context);
    },
    update: (context, event) =>
      around(load.update(context, event), held, round.update(context, event)),
  });
  return renewed.length === 0 ? paced : around(paced, [], nothing);
}

function roundOf(renewal: string, rivals: readonly Held[], parts: RoundsParts): Generator {
  const { rules, log, request } = parts;
  // The next refill may erase the evidence, such as a negative stock.
  const isRefill = rivals.some(({ action }) => action.renewal?.isRefill);
  const observations = rules
    .filter((rule) => isRefill && rule.everyMs !== null && isOverwritable(rule))
    .map(({ name }) => ({ f: OBSERVE, key: name }));
  const observe = (): Generator =>
    observations.length === 0 ? nothing : burst(observations, () => nothing);
  return burst([request(renewal)], () =>
    burst(
      rivals.map(({ op, action }) => inRound(op, action, log)),
      observe,
    ),
  );
}
