// Checks the pages of observations that failed because their list was incomplete. Such a list cannot
// show that a rule holds, and a record may be on two of its pages. But each page is one snapshot, so
// a duplicate or the effect of a failed action within it is a violation.

import type { CheckResult } from '../checker.ts';
import type { RecordedFault } from '../fault-windows.ts';
import { checkEffects, hasConstantId, hasSurplus, talliesOf } from './effects.ts';
import { countIds, idOf } from './ids.ts';
import type { Rule } from './rule.ts';
import type { RuleLog } from './rule-log.ts';

/** Null unless a page shows a violation. */
export function checkPartialLists(
  { name, condition, everyMs }: Rule,
  log: RuleLog,
  faults: readonly RecordedFault[],
): CheckResult | null {
  const { partial, final } = log.observed(name);
  const events = partial.filter(({ completed }) => everyMs !== null || completed === final?.index);
  if (!('action' in condition) || condition.kind === 'allOrNothing' || events.length === 0)
    return null;
  const actions = log.identified(condition);
  if (hasConstantId(condition, actions)) return null;
  const tallies = talliesOf(actions);
  const isSurplus = ([id, rows]: readonly [string, number]): boolean => {
    const tally = tallies.get(id);
    return tally !== undefined && hasSurplus(condition, { ...tally, rows });
  };
  const kind = condition.kind === 'exactlyOnce' ? 'atMostOnce' : condition.kind;
  for (const event of events) {
    const { pages = [] } = event.notes;
    // If any page has plain ids, ids inside text count on none of them.
    const withIds = pages.filter((page) => page.some((row) => tallies.has(idOf(row))));
    const rows = (withIds.length > 0 ? withIds : pages).find((page) =>
      [...countIds(page, tallies)].some(isSurplus),
    );
    if (rows === undefined) continue;
    const page = { ...event, rows, size: rows.length, changes: { added: rows, removed: [] } };
    const result = checkEffects({ ...condition, kind }, actions, page, [], faults);
    if (result.verdict === 'invalid') return result;
  }
  return null;
}
