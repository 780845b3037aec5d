// Decides whether the amounts that a request moves together, such as a debit and a credit, still add up.

import { type Episode, isIdempotent, latestChanges, type Model, responsesIn } from './episodes.ts';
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
import type { Facts } from './reading.ts';

/** Whether the trial's amounts are those of no whole number of requests. */
export function isHalfApplied(trial: Episode, model: Model): boolean {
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
  if (amounts.every(({ effect }) => !(effect in facts))) return isOnlyRecorded(facts, model);
  const additive = amounts.filter((each) => rowsMoved(model.twice.stable, each, 2) > 0);
  // Two acknowledged requests that move an amount only once have lost an update.
  const least = additive.length > 0 ? responses.filter(({ isOk }) => isOk).length : 1;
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

/**
 * A step of 1 usually belongs to a statistic. It is an amount if another number takes the opposite
 * step, or if a stock falls for a new row.
 */
function amountsIn(usual: Facts): readonly Move[] {
  const moves = movesIn(usual);
  const has = (sign: string): boolean => effectsIn(usual).some((each) => each.startsWith(sign));
  return moves.filter(
    ({ step }) =>
      Math.abs(step) !== 1 ||
      moves.some((other) => other.step === -step) ||
      (step < 0 && has('+') && !has('-')),
  );
}

function rowsOf(amounts: readonly Move[]): number {
  return amounts.reduce((sum, { rows }) => sum + rows, 0);
}

/** Whether the new rows account for that many requests. A reversal or a failed attempt may add others. */
function isRecorded(facts: Facts, { once: { stable }, entries }: Model, times: number): boolean {
  const inserts = effectsIn(stable).filter((effect) => effect.startsWith('+'));
  const surplus = (effect: string): number =>
    (facts[effect] ?? 0) - times * (stable[effect] as number);
  const records = inserts.filter((effect) => entries.withAmount.includes(effect.slice(1)));
  if (records.length > 0) {
    return records.every(
      (effect) =>
        surplus(effect) === 0 || (surplus(effect) > 0 && !areUsualRows(stable, facts, effect)),
    );
  }
  if (times === 1 || inserts.length === 0 || rowsOf(amountsIn(stable)) > 1) return true;
  return inserts.some((effect) => surplus(effect) >= 0);
}

/** No amount has moved, but the other changes look like those of a success, and not of a cancellation. */
function isOnlyRecorded(facts: Facts, { once, entries }: Model): boolean {
  const { missing, extra } = compare(once, facts);
  const recorded = tablesIn(effectsIn(facts)).some((table) => entries.withAmount.includes(table));
  const isDuplicate = (effect: string): boolean =>
    effect in once.stable && areUsualRows(once.stable, facts, effect);
  return recorded && extra.every(isDuplicate) && missing.every((fact) => fact === effectOf(fact));
}
