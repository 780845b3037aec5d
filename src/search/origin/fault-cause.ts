// The fault without which a run does not fail.

import type { Cause } from '../../run/findings/origin.ts';
import type { FailedRun } from './failed-run.ts';
import { type Futures, isLow, type Moment } from './futures.ts';
import type { Stage } from './stages.ts';

/** Earlier faults have mostly been survived. */
const FAULTS_MAX = 8;

/**
 * `stages` end with the last rise of the curve. Returns the last fault at which the curve rises and
 * then stays up, or else the last necessary fault without which fewer branches from that rise fail.
 */
export async function decisiveFault(
  stages: readonly Stage[],
  run: FailedRun,
  futures: Futures,
): Promise<Cause | null> {
  const begun = stages.flatMap(({ moment, fault }, place) => {
    const before = stages[place - 1]?.moment;
    return fault === null || before === undefined ? [] : [{ fault, before, after: moment }];
  });
  const last = begun.slice(-FAULTS_MAX).toReversed();
  // In a large run, finding the rise may use up the budget. The last fault is tested regardless.
  const isOverBudget = (fault: string): boolean =>
    futures.isReserveSpent && fault !== last[0]?.fault;
  for (const { fault, before, after } of last) {
    if (isOverBudget(fault) || isLow(await futures.look(after))) break;
    const difference = await futures.compare(before, after);
    if (difference !== null) {
      const kind = (await run.needs(fault)) ? 'fault' : 'redundant-fault';
      return { time: before.at, what: { kind, id: fault }, ...difference };
    }
    if (isLow(await futures.look(before))) break;
  }
  const turn = stages.at(-1)?.moment as Moment;
  for (const { fault } of last) {
    // Many faults that did no harm at once use up the futures before this is asked at all.
    if (isOverBudget(fault)) return null;
    if (!(await run.needs(fault))) continue;
    const without = { ...turn, faults: turn.faults.filter((id) => id !== fault) };
    const difference = await futures.compare(without, turn);
    if (difference !== null) {
      return { time: turn.at, what: { kind: 'fault', id: fault }, ...difference };
    }
  }
  return null;
}
