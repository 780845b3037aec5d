// Turns the trials of a run into findings, whose kinds group them by their damage.

import { count } from '../../src/base/text.ts';
import { type AttributedDamage, damageOf } from './attribution.ts';
import {
  type Alarm,
  brokenReads,
  changesOf,
  damageClasses,
  hasFailed,
  responsesOf,
} from './classes.ts';
import { completedCalls, misdeliveryOf } from './deliveries.ts';
import {
  type Episode,
  type Episodes,
  faultOf,
  isBlind,
  type Model,
  modelFor,
  readingsOf,
} from './episodes.ts';
import { describeFacts, tablesIn } from './facts.ts';
import type { Response } from './reading.ts';
import { isEmptySuccess } from './responses.ts';
import { staleReads } from './stale-reads.ts';
import type { Finding } from './types.ts';

const BACKGROUND_TEXTS = {
  suspected: 'further changes, which seem to be background work',
  subtracted: 'further changes by background work that also follows a request without faults',
  unexplained: 'further changes by background work, which may include a repair',
};

export interface Assessment {
  readonly findings: readonly { readonly trial: Episode; readonly finding: Finding }[];
  readonly undecided: readonly Episode[];
  /** The facts that were missing from a success, each after its action and a space. */
  readonly optional: readonly string[];
}

export function assess(episodes: Episodes): Assessment {
  const models = new Map<string, Model | string>();
  const trials = episodes.trials.map((trial) => {
    const key = `${trial.action} ${trial.begin.variant}`;
    const model = models.get(key) ?? episodes.modelOf(trial.action, trial.begin.variant);
    models.set(key, model);
    return { trial, model };
  });
  const optional = new Set(
    trials.flatMap(({ trial, model }) => [
      ...(readingsOf(trial, 'end')[0]?.optional ?? []),
      ...(typeof model === 'string' || isBlind(trial) ? [] : lostInSuccess(trial, model)).map(
        (fact) => `${trial.action} ${fact}`,
      ),
    ]),
  );
  const undecided: Episode[] = [];
  const findings = trials.flatMap(({ trial, model }) => {
    if (faultOf(trial)?.isProbe) return [];
    const damage = typeof model === 'string' ? 'undecided' : damageOf(trial, model, optional);
    if (damage === 'undecided') undecided.push(trial);
    if (damage === 'undecided' || damage === null) return [];
    return { trial, finding: findingOf(damage) };
  });
  return { findings, undecided, optional: [...optional] };
}

/** Why a finding with `isUnattributed` gives `unknown`. `condition` names its fault. */
export function unattributedReason({ claim }: Pick<Finding, 'claim'>, condition: string): string {
  return `${claim} if ${condition}; background work then moved the same amounts, and Ordeal cannot tell whether it repaired them; turn that work off for the sweep, give each request its own rows, or check the amounts with a business rule`;
}

function lostInSuccess(trial: Episode, model: Model): readonly string[] {
  const [response, twin] = responsesOf(trial);
  if (!response?.isOk || twin !== undefined || isEmptySuccess(response, model.response)) return [];
  const { missing, isNothing } = changesOf(trial, modelFor(trial, model)).difference;
  return isNothing ? [] : missing;
}

function findingOf({ trial, model, alarm, background }: AttributedDamage): Finding {
  const { name, expected, facts } = alarm;
  const { request = trial.action } = trial.begin;
  const delivery = misdeliveryOf(trial, model);
  const stale = name === 'stale-read' ? staleReads(trial, model) : [];
  const paid = name === 'half-applied' && !delivery ? completedCalls(trial, model) : [];
  const others = (side: 'expected' | 'actual'): readonly string[] => [
    ...(delivery ? [`${delivery.call} delivered ${count(delivery[side], 'time')}`] : []),
    ...paid.map((call) => `${call} delivered`),
    ...stale.map((read) => `${read} shows the ${side === 'actual' ? 'old' : 'new'} value`),
  ];
  const damage = {
    action: trial.action,
    request,
    response: responseText(trial, model),
    expected: [...describeFacts(expected, expected.stable), ...others('expected')],
    actual: [
      ...describeFacts(expected, facts),
      ...others('actual'),
      ...(background === undefined ? [] : [BACKGROUND_TEXTS[background]]),
    ],
  };
  const { fails, claim } = damageClasses[name];
  // The claim of `race` already says this.
  const twins = faultOf(trial)?.effect === 'hold' && name !== 'race' ? ', sent twice at once,' : '';
  return {
    kind: `${name}:${subjectOf(trial, model, alarm)}`,
    fails: fails && background !== 'unexplained',
    ...(background === 'unexplained' && { isUnattributed: true }),
    claim: claim.replace('%', () => `\`${request}\`${twins}`),
    summary: `${request} got ${damage.response}. Expected: ${damage.expected.join('; ')}. Actual: ${damage.actual.join('; ') || 'no change'}.`,
    damage,
  };
}

/** A driver or an error handler does the same damage in many actions. */
function subjectOf(trial: Episode, model: Model, { name, difference }: Alarm): string {
  if (
    name === 'stored-twice' &&
    faultOf(trial)?.effect === 'clean-close' &&
    !hasFailed(trial, model)
  )
    return 'after-clean-close';
  if (
    name === 'not-stored' &&
    responsesOf(trial).some((each) => isEmptySuccess(each, model.response))
  )
    return 'empty-response';
  if (name === 'refused-but-stored') return `status-${responsesOf(trial)[0]?.status}`;
  if (name !== 'partly-stored' && name !== 'partly-doubled') return trial.action;
  return tablesIn([...difference.missing, ...difference.extra])
    .join('+')
    .replaceAll('/', '_');
}

function responseText(trial: Episode, model: Model): string {
  const textOf = ({ status, isOk }: Response): string =>
    status === null
      ? isOk
        ? 'a success'
        : 'no response'
      : `status ${status}${isOk || status >= 400 ? '' : ' (a failure)'}`;
  const retry = readingsOf(trial, 'repeat').at(-1)?.responses ?? [];
  const { statuses = {} } = readingsOf(trial, 'reads').at(-1) ?? {};
  return [
    responsesOf(trial).map(textOf).join(' and '),
    ...retry.map((each) => `its retry got ${textOf(each)}`),
    ...brokenReads(trial, model).map(
      (name) => `${name} then got ${statuses[name] || 'no response'}`,
    ),
  ].join('; ');
}
