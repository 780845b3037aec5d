// The classes of damage, and the class of one trial.

import { isHalfApplied } from './amounts.ts';
import { misdeliveryOf } from './deliveries.ts';
import {
  type Episode,
  faultOf,
  hasSucceeded,
  isBlind,
  isIdempotent,
  isServed,
  latestChanges,
  type Model,
  readingsOf,
} from './episodes.ts';
import { compare, type Difference, effectsIn, type Footprint, tablesIn } from './facts.ts';
import { lacksOnlySession } from './names.ts';
import type { Facts, Response } from './reading.ts';
import { isAcknowledged, isEmptySuccess } from './responses.ts';
import { staleReads } from './stale-reads.ts';

/** `claim` begins a sentence that continues with "if"; `%` stands for the request. */
export const damageClasses = {
  'retry-refused': { fails: true, claim: '% stays incomplete, and its retry is refused,' },
  'stored-twice': { fails: true, claim: '% is acknowledged, and stored twice,' },
  'not-stored': { fails: true, claim: '% is acknowledged, but not stored,' },
  'twins-pass': {
    fails: true,
    claim: '% takes effect twice, although a second one is normally refused,',
  },
  'broken-read': { fails: true, claim: '% leaves data that makes a read fail' },
  'open-transaction': { fails: true, claim: '% leaves a transaction open' },
  'half-applied': { fails: true, claim: '% leaves amounts that do not add up' },
  'delivered-twice': {
    fails: true,
    claim: '% delivers an outside write twice, with no key to merge them,',
  },
  'stale-read': {
    fails: true,
    claim: '% is acknowledged, but a read keeps showing the old value,',
  },
  'delivered-again': {
    fails: false,
    claim: '% repeats an outside write, which the receiver may not merge,',
  },
  'not-delivered': { fails: false, claim: '% is stored without its usual outside write' },
  'partly-stored': { fails: false, claim: '% is stored differently or only in part' },
  'partly-doubled': { fails: false, claim: '% makes some of its changes twice' },
  'follow-up-lost': {
    fails: false,
    claim: '% commits a transaction, loses its later writes, and cannot be retried,',
  },
  'apparent-success': { fails: false, claim: '% seems to succeed, but is not stored,' },
  'refused-but-stored': { fails: false, claim: '% is refused, but stored,' },
  'retry-differs': { fails: false, claim: '% and its retry do not add up to one request' },
  'retry-denied': { fails: false, claim: '% cannot be retried with the same credentials' },
  race: {
    fails: false,
    claim: '%, sent twice at once, stores different data than twice in sequence',
  },
} as const;
export type DamageClass = keyof typeof damageClasses;

export interface Comparison {
  readonly expected: Footprint;
  readonly facts: Facts;
  readonly difference: Difference;
}

export interface Alarm extends Comparison {
  readonly name: DamageClass;
}

/** A used token, a lost login or a rate limit explains these. */
const DENIALS: readonly unknown[] = [401, 403, 419, 429];

function comparison(expected: Footprint, facts: Facts = {}): Comparison {
  return { expected, facts, difference: compare(expected, facts) };
}

export function responsesOf(trial: Episode): readonly Response[] {
  return readingsOf(trial, 'first')[0]?.responses ?? [];
}

/** The changes before any retry. */
export function changesOf(trial: Episode, { once, twice }: Model): Comparison {
  const readings = readingsOf(trial, 'first', 'late', 'repeat');
  const retry = readings.findIndex(({ stage }) => stage === 'repeat');
  const { facts } = readings.at(retry < 0 ? -1 : retry - 1) ?? {};
  const single = comparison(once, facts);
  if (faultOf(trial)?.effect !== 'hold') return single;
  const successes = responsesOf(trial).filter(({ isOk }) => isOk).length;
  return successes < 2 && single.difference.isSame ? single : comparison(twice, facts);
}

export function brokenReads(trial: Episode, { reads }: Model): readonly string[] {
  const statuses = readingsOf(trial, 'reads').at(-1)?.statuses;
  return statuses === undefined ? [] : reads.filter((name) => !isServed(statuses[name]));
}

/** Whether a client would retry the request. */
export function hasFailed(trial: Episode, model: Model): boolean {
  return !responsesOf(trial).some((each) => each.isOk || isEmptySuccess(each, model.response));
}

/** Whether the request has failed, and is incomplete. */
export function needsRetry(trial: Episode, model: Model): boolean {
  return hasFailed(trial, model) && !changesOf(trial, model).difference.isSame;
}

/** `optional` are the facts that the application is willing to lose in a success. Null without damage. */
export function classify(
  trial: Episode,
  model: Model,
  optional: ReadonlySet<string>,
): Alarm | 'undecided' | null {
  const [end] = readingsOf(trial, 'end');
  const requests = faultOf(trial)?.effect === 'hold' ? 2 : 1;
  if (end === undefined || isBlind(trial) || responsesOf(trial).length < requests)
    return 'undecided';
  const changes = changesOf(trial, model);
  if (end.hasOpenTransaction && !model.leavesTransaction)
    return { ...changes, name: 'open-transaction' };
  const name = requests === 2 ? ofTwins(trial, model, changes) : ofResponse(trial, model, changes);
  const alarm = needsRetry(trial, model)
    ? ofRetry(trial, model, optional)
    : name && { ...changes, name };
  const fails = alarm !== null && alarm !== 'undecided' && damageClasses[alarm.name].fails;
  if (fails) return alarm;
  if (brokenReads(trial, model).length > 0)
    return end.isServing ? { ...changes, name: 'broken-read' } : 'undecided';
  if (alarm === 'undecided') return alarm;
  const latest = comparison(changes.expected, latestChanges(trial)?.facts);
  const lasting = ofFinalState(trial, model, latest);
  const prevails = lasting !== undefined && (damageClasses[lasting].fails || alarm === null);
  return prevails ? { ...latest, name: lasting } : alarm;
}

/** The damage that remains after all retries. */
function ofFinalState(trial: Episode, model: Model, latest: Comparison): DamageClass | undefined {
  const isRepeated = hasFailed(trial, model) && isIdempotent(model) && latest.difference.isDoubled;
  if (isRepeated && !needsRetry(trial, model) && ofDuplicates(model, latest) === 'stored-twice')
    return 'stored-twice';
  if (isHalfApplied(trial, model)) return 'half-applied';
  const delivery = misdeliveryOf(trial, model)?.name;
  if (delivery === 'delivered-twice') return delivery;
  if (staleReads(trial, model).length > 0) return 'stale-read';
  return isRepeated ? 'partly-doubled' : delivery;
}

/** A number that moves twice beside rows that are inserted once is often only a statistic. */
function ofDuplicates({ once }: Model, { difference }: Comparison): DamageClass {
  const inserts = effectsIn(once.stable).filter((effect) => effect.startsWith('+'));
  return inserts.every((each) => difference.extra.includes(each))
    ? 'stored-twice'
    : 'partly-doubled';
}

function ofTwins(trial: Episode, model: Model, { difference }: Comparison): DamageClass | null {
  if (difference.isSame) return null;
  const havePassed = responsesOf(trial).every(({ isOk }) => isOk);
  if (!havePassed || !difference.isDoubled) return 'race';
  // If a deletion or an idempotent update happened once, the doubled rows may only be its log.
  const single = model.refusesSecond ? /^-/ : /^[-~]/;
  const mayBeLog = Object.keys(model.once.stable).some((fact) => single.test(fact));
  if (mayBeLog && !difference.hasMovedTwice) return 'race';
  return model.refusesSecond ? 'twins-pass' : isIdempotent(model) ? 'stored-twice' : 'race';
}

function ofResponse(trial: Episode, model: Model, changes: Comparison): DamageClass | null {
  const { difference } = changes;
  const response = responsesOf(trial)[0] as Response;
  const isRefusal = !response.isOk && Math.floor((response.status ?? 0) / 100) === 4;
  if (difference.isSame) return isRefusal ? 'refused-but-stored' : null;
  if (difference.isDoubled) return ofDuplicates(model, changes);
  if (!difference.isNothing) return 'partly-stored';
  return isAcknowledged(response, model.response) ? 'not-stored' : 'apparent-success';
}

function ofRetry(
  trial: Episode,
  model: Model,
  optional: ReadonlySet<string>,
): Alarm | 'undecided' | null {
  const retries = readingsOf(trial, 'repeat');
  const responses = retries.flatMap(({ responses = [] }) => responses);
  const last = responses.at(-1);
  if (last === undefined) return 'undecided';
  const changes = comparison(model.once, latestChanges(trial)?.facts);
  const { isSame, isNothing, missing } = changes.difference;
  if (isSame) return null;
  if (hasSucceeded(retries.at(-1))) {
    // Other requests came between, so the changes of this retry are not known.
    if (retries.at(-1)?.facts === undefined) return 'undecided';
    const isLost = isNothing && isAcknowledged(last, model.response);
    return { ...changes, name: isLost ? 'not-stored' : 'retry-differs' };
  }
  if (!readingsOf(trial, 'end')[0]?.isServing) return 'undecided';
  if (!isNothing && missing.every((fact) => optional.has(`${trial.action} ${fact}`)))
    return { ...changes, name: 'partly-stored' };
  const stored = effectsIn(model.once.stable).filter((effect) => effect in changes.facts);
  // The application has chosen its atomic unit, and may do without the rest.
  if (readingsOf(trial, 'first')[0]?.hasCommitted && tablesIn(stored).length > 1)
    return { ...changes, name: 'follow-up-lost' };
  if (lacksOnlySession(stored, missing)) return { ...changes, name: 'partly-stored' };
  const refusal = responses.find(({ status }) => isServed(status ?? 0));
  return { ...changes, name: DENIALS.includes(refusal?.status) ? 'retry-denied' : 'retry-refused' };
}
