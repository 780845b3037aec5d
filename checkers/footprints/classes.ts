// The classes of damage, and the class of one trial.

import {
  type Episode,
  faultOf,
  hasSucceeded,
  isBlind,
  isServed,
  type Model,
  readingsOf,
} from './episodes.ts';
import { compare, type Difference, effectsIn, type Footprint, tablesIn } from './facts.ts';
import type { Facts, Response } from './reading.ts';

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
const ERROR_FIELD = /\.(errors?|userErrors)\b/;

function comparison(expected: Footprint, facts: Facts = {}): Comparison {
  return { expected, facts, difference: compare(expected, facts) };
}

export function responsesOf(trial: Episode): readonly Response[] {
  return readingsOf(trial, 'first')[0]?.responses ?? [];
}

/** The changes before any retry. */
export function changesOf(trial: Episode, { once, twice }: Model): Comparison {
  const { facts } = readingsOf(trial, 'first', 'late').at(-1) ?? {};
  const single = comparison(once, facts);
  if (faultOf(trial)?.effect !== 'hold') return single;
  const successes = responsesOf(trial).filter(({ isOk }) => isOk).length;
  return successes < 2 && single.difference.isSame ? single : comparison(twice, facts);
}

export function brokenReads(trial: Episode, { reads }: Model): readonly string[] {
  const statuses = readingsOf(trial, 'reads').at(-1)?.statuses;
  return statuses === undefined ? [] : reads.filter((name) => !isServed(statuses[name]));
}

/** Some servers send this after a handler has given up. No client can recognise it as an error. */
export function isEmptySuccess({ status, format }: Response, usual: Response): boolean {
  return status === 200 && format === 'empty' && (usual.status !== 200 || usual.format !== 'empty');
}

/** A page or a redirect may carry an error message, and 202 promises nothing yet. */
function isAcknowledged(response: Response, usual: Response): boolean {
  const { isOk, status, format, fields } = response;
  if (isEmptySuccess(response, usual)) return true;
  if (!isOk || status !== usual.status) return false;
  if (status === null || status === 201 || status === 204) return true;
  return (
    status === 200 &&
    format !== 'text' &&
    (usual.fields.length > 0 || fields.length === 0) &&
    usual.fields.every((name) => fields.includes(name)) &&
    fields.every((name) => usual.fields.includes(name) || !ERROR_FIELD.test(name))
  );
}

/** Whether a client would retry the request, and has a reason to. */
export function needsRetry(trial: Episode, model: Model): boolean {
  const isSuccess = (each: Response): boolean => each.isOk || isEmptySuccess(each, model.response);
  return !responsesOf(trial).some(isSuccess) && !changesOf(trial, model).difference.isSame;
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
  if (fails || brokenReads(trial, model).length === 0) return alarm;
  return end.isServing ? { ...changes, name: 'broken-read' } : 'undecided';
}

function ofTwins(trial: Episode, model: Model, { difference }: Comparison): DamageClass | null {
  if (difference.isSame) return null;
  const havePassed = responsesOf(trial).every(({ isOk }) => isOk);
  // An idempotent request acknowledges its repetition, but stores nothing more.
  const isIdempotent = compare(model.once, model.twice.stable).isSame;
  if (!havePassed || !difference.isDoubled) return 'race';
  // If a deletion or an idempotent update happened once, the doubled rows may only be its log.
  const single = model.refusesSecond ? /^-/ : /^[-~]/;
  const mayBeLog = Object.keys(model.once.stable).some((fact) => single.test(fact));
  if (mayBeLog && !difference.hasMovedTwice) return 'race';
  return model.refusesSecond ? 'twins-pass' : isIdempotent ? 'stored-twice' : 'race';
}

function ofResponse(trial: Episode, model: Model, { difference }: Comparison): DamageClass | null {
  const response = responsesOf(trial)[0] as Response;
  const isRefusal = !response.isOk && Math.floor((response.status ?? 0) / 100) === 4;
  if (difference.isSame) return isRefusal ? 'refused-but-stored' : null;
  const inserts = effectsIn(model.once.stable).filter((effect) => effect.startsWith('+'));
  // A number that moves twice beside rows that are inserted once is often only a statistic.
  const isWhole = inserts.every((each) => difference.extra.includes(each));
  if (difference.isDoubled) return isWhole ? 'stored-twice' : 'partly-doubled';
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
  const changes = comparison(model.once, trial.readings.findLast(({ facts }) => facts)?.facts);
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
  // The application has chosen its atomic unit, and may do without the rest.
  const stored = effectsIn(model.once.stable).filter((effect) => effect in changes.facts);
  if (readingsOf(trial, 'first')[0]?.hasCommitted && tablesIn(stored).length > 1)
    return { ...changes, name: 'follow-up-lost' };
  const refusal = responses.find(({ status }) => isServed(status ?? 0));
  return { ...changes, name: DENIALS.includes(refusal?.status) ? 'retry-denied' : 'retry-refused' };
}
