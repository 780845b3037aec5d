// Scans periodic observations for the violations of effects.ts and unclaimed-rows.ts.

import type { Json } from '../../../src/base/json.ts';
import type { Op } from '../../../src/history/types.ts';
import { hasConstantId, hasSurplus, requiresEffect, type Tally, talliesOf } from '../effects.ts';
import { mayHideIds } from '../evidence.ts';
import { idOf, idOfAction, idsInside } from '../ids.ts';
import type { EffectCondition, Observation } from '../rule.ts';
import type { Action, RuleLog } from '../rule-log.ts';
import { cursorOver, type Scan } from './scan.ts';

export function effectScan(name: string, condition: EffectCondition, log: RuleLog): Scan {
  const actions = log.identified(condition);
  if (hasConstantId(condition, actions)) return () => 'unchecked';
  // As in `countIds`, ids inside text count only while no row is an id itself.
  const [whole, inside] = [new Totals(condition, actions), new Totals(condition, actions)];
  const acknowledgeUntil = cursorOver(
    actions.filter(({ completion }) => completion?.type === 'ok'),
    ({ completion }) => (completion as Op).index,
    ({ id }, step) => {
      whole.change(id, 'acknowledged', step);
      inside.change(id, 'acknowledged', step);
    },
  );
  let objects = 0;
  const countRow = (row: Json, step: number): void => {
    if (typeof row === 'object' && row !== null) objects += step;
    else if (!whole.change(idOf(row), 'rows', step))
      for (const id of idsInside(idOf(row))) inside.change(id, 'rows', step);
  };
  const retriesAddedRows = unclaimedScan(name, condition, log);
  return (observation) => {
    for (const row of observation.changes.added) countRow(row, 1);
    for (const row of observation.changes.removed) countRow(row, -1);
    acknowledgeUntil(observation.invoked);
    const hasUnclaimed = retriesAddedRows(observation);
    if (objects > 0) return 'unchecked';
    const { surplus, lost, seen, missing } = whole.rows > 0 ? whole : inside;
    if (surplus > 0) return 'violated';
    if (lost > 0 && requiresEffect(condition))
      return mayHideIds(observation, missing) ? 'doubtful' : 'violated';
    return hasUnclaimed && seen > 0 ? 'violated' : 'passed';
  };
}

/** Running totals over the tallies of all ids. */
class Totals {
  rows = 0;
  /** The ids with too many rows, and those with too few. */
  surplus = 0;
  lost = 0;
  /** The acknowledged actions with a row, and those without. */
  seen = 0;
  missing = 0;
  readonly #condition: EffectCondition;
  readonly #tallies: ReadonlyMap<string, Tally>;

  constructor(condition: EffectCondition, actions: readonly Action[]) {
    this.#condition = condition;
    this.#tallies = talliesOf(actions);
  }

  /** Returns false if no action has this id. */
  change(id: string, field: 'rows' | 'acknowledged', step: number): boolean {
    const tally = this.#tallies.get(id);
    if (tally === undefined) return false;
    this.#include(tally, -1);
    tally[field] += step;
    this.#include(tally, 1);
    return true;
  }

  #include(tally: Tally, sign: number): void {
    this.rows += sign * tally.rows;
    if (hasSurplus(this.#condition, tally)) this.surplus += sign;
    if (tally.rows < tally.acknowledged) this.lost += sign;
    if (tally.rows > 0) this.seen += sign * tally.acknowledged;
    else this.missing += sign * tally.acknowledged;
  }
}

/** The result is true if only retries explain the rows whose ids no request captured. */
function unclaimedScan(
  name: string,
  { kind, action, by }: EffectCondition,
  log: RuleLog,
): (observation: Observation) => boolean {
  const baseline = log.baseline(name);
  if (by === undefined || baseline === null || kind === 'atLeastOnce' || kind === 'notIfFailed')
    return () => false;
  const claimed = new Set(baseline.rows.map(idOf));
  const unclaimed = new Map<string, number>();
  let [surplus, retries, isOnlyAction] = [0, 0, true];
  const invokeUntil = cursorOver(
    log.allActions(),
    ({ invocation }) => invocation.index,
    ({ invocation, completion }) => {
      isOnlyAction &&= invocation.f === action;
      retries += completion?.notes?.attempts?.slice(1).length ?? 0;
      const id = idOfAction(invocation, completion, by);
      if (id !== null) {
        surplus -= unclaimed.get(id) ?? 0;
        unclaimed.delete(id);
        claimed.add(id);
      } else if (completion?.type !== 'fail') surplus -= 1;
    },
  );
  const countRow = (row: Json, step: number): void => {
    const id = idOf(row);
    if (row === null || claimed.has(id)) return;
    unclaimed.set(id, (unclaimed.get(id) ?? 0) + step);
    surplus += step;
  };
  return ({ completed, changes }) => {
    invokeUntil(completed);
    for (const row of changes.added) countRow(row, 1);
    for (const row of changes.removed) countRow(row, -1);
    return isOnlyAction && surplus > 0 && surplus <= retries;
  };
}
