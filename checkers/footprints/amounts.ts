// Decides whether the amounts that a request moves together, such as a debit and a credit, still add up.

import { completedCalls } from './deliveries.ts';
import {
  type Episode,
  isIdempotent,
  latestChanges,
  type Model,
  readingsOf,
  responsesIn,
  withoutTransient,
} from './episodes.ts';
import {
  areUsualRows,
  compare,
  effectOf,
  effectsIn,
  type Move,
  movesIn,
  rowsMoved,
  tablesIn,
} from './facts.ts';
import { isHolding, isIncidental } from './names.ts';
import type { Facts, Response } from './reading.ts';
import { isAcknowledged } from './responses.ts';

/** Whether the trial's amounts are those of no whole number of requests. */
export function isHalfApplied(trial: Episode, learned: Model): boolean {
  const model = withoutTransient(learned, trial);
  const { facts, entries } = latestChanges(trial) ?? {};
  const responses = responsesIn(trial);
  // Status 202 says that the work is not complete. Older histories have no entries.
  if (facts === undefined || entries === undefined || responses.at(-1)?.status === 202)
    return false;
  const isUnbalanced = (table: string): boolean =>
    `+${table}` in facts && !entries.balanced.includes(table);
  if (model.entries.balanced.some(isUnbalanced)) return true;
  const amounts = amountsIn(model.once.stable);
  if (amounts.length === 0 || (responses.length > 1 && compare(model.twice, facts).isSame))
    return false;
  if (amounts.every(({ effect }) => !(effect in facts)))
    return isOnlyRecorded(facts, responses, model) || isPaidAndReversed(trial, facts, model);
  const additive = amounts.filter((each) => rowsMoved(model.twice.stable, each, 2) > 0);
  // Two acknowledged requests that move an amount only once have lost an update.
  const least =
    additive.length > 0 ? responses.filter((each) => looksUsual(each, model)).length : 1;
  const most = isIdempotent(model) ? 1 : responses.length;
  for (let times = Math.max(1, least); times <= most; times++) {
    const hasMoved = (each: Move): boolean =>
      rowsMoved(facts, each, additive.includes(each) ? times : 1) >= each.rows;
    if (amounts.every(hasMoved) && isRecorded(facts, model, times)) return false;
  }
  // A lone number may be recalculated, as a size is. Only a multiple shows that it is an amount.
  const isMultiple = (each: Move): boolean =>
    [1, 2, responses.length].some((times) => rowsMoved(facts, each, times) > 0);
  return rowsOf(amounts) > 1 || amounts.some(isMultiple);
}

/** A further record has reversed the amounts, although the provider has made the payment. */
function isPaidAndReversed(trial: Episode, facts: Facts, model: Model): boolean {
  const { extra } = compare(model.once, facts);
  const isReversal = (effect: string): boolean =>
    extra.includes(effect) && model.entries.withAmount.includes(effect.slice(1));
  return insertsIn(facts).some(isReversal) && completedCalls(trial, model).length > 0;
}

/** A conflict may get a redirect, or status 200 with an error in its JSON. */
function looksUsual(response: Response, model: Model): boolean {
  const { isOk, status, format } = response;
  return format === 'json' ? isSuccess(response, model) : isOk && status === model.response.status;
}

/** A second request may have its own response, such as "already processed". */
function isSuccess(response: Response, model: Model): boolean {
  const repeats = model.samples.flatMap((each) => readingsOf(each, 'repeat')[0]?.responses ?? []);
  return [model.response, ...repeats].some((usual) => isAcknowledged(response, usual));
}

/**
 * A step of 1 usually belongs to a statistic. It is an amount if its name says so, if another number
 * of its table takes the opposite step, or if it falls for a new row.
 */
function amountsIn(usual: Facts): readonly Move[] {
  const moves = movesIn(usual).filter(({ effect }) => !isIncidental(effect));
  const has = (sign: string): boolean => effectsIn(usual).some((each) => each.startsWith(sign));
  return moves.filter(
    ({ effect, step }) =>
      Math.abs(step) !== 1 ||
      isHolding(effect) ||
      moves.some(
        (other) => other.step === -step && tablesIn([effect, other.effect]).length === 1,
      ) ||
      (step < 0 && has('+') && !has('-')),
  );
}

function rowsOf(amounts: readonly Move[]): number {
  return amounts.reduce((sum, { rows }) => sum + rows, 0);
}

/** Whether the new rows account for that many requests. A reversal or a failed attempt may add others. */
function isRecorded(facts: Facts, { once, twice, entries }: Model, times: number): boolean {
  const { stable } = once;
  const inserts = insertsIn(stable);
  const surplus = (effect: string): number => {
    const first = stable[effect] ?? 0;
    // A second request may update the row that the first has inserted.
    const further = (twice.stable[effect] ?? 2 * first) - first;
    return (facts[effect] ?? 0) - first - (times - 1) * further;
  };
  const records = inserts.filter((effect) => entries.withAmount.includes(effect.slice(1)));
  if (records.length > 0) {
    // The items of a cancelled order look as usual. Only another table shows the cancellation.
    const mayBeCancelled = insertsIn(facts).some(
      (effect) =>
        surplus(effect) > 0 && !(once.seen.has(effect) && areUsualRows(stable, facts, effect)),
    );
    return records.every(
      (effect) => surplus(effect) === 0 || (surplus(effect) > 0 && mayBeCancelled),
    );
  }
  if (times === 1 || inserts.length === 0 || rowsOf(amountsIn(stable)) > 1) return true;
  return inserts.some((effect) => surplus(effect) >= 0);
}

function insertsIn(facts: Facts): readonly string[] {
  return effectsIn(facts).filter((effect) => effect.startsWith('+') && !isIncidental(effect));
}

/** No amount has moved, but the other changes look like those of a success, and not of a cancellation. */
function isOnlyRecorded(facts: Facts, responses: readonly Response[], model: Model): boolean {
  const { once, entries } = model;
  const { missing, extra } = compare(once, facts);
  const tables = tablesIn(effectsIn(facts).filter((effect) => !isIncidental(effect)));
  const isPromised =
    responses.some((each) => isSuccess(each, model)) &&
    amountsIn(once.stable).some(({ effect }) => isHolding(effect));
  const recorded = isPromised || tables.some((table) => entries.withAmount.includes(table));
  const isDuplicate = (effect: string): boolean =>
    effect in once.stable && areUsualRows(once.stable, facts, effect);
  return recorded && extra.every(isDuplicate) && missing.every((fact) => fact === effectOf(fact));
}
