// Linearizability of a long history, one group of keys at a time. Linearizability is local: a
// history is linearizable if and only if the history of each key is (Herlihy and Wing, 1990).

import type { RecordedHistory } from '../../src/history/recorded-history.ts';
import type { Checker, CheckResult } from '../checker.ts';
import { isPastDeadline, OUT_OF_TIME } from '../time-left.ts';
import { keyWindows } from '../windows/key-windows.ts';
import { FAILED_WINDOWS_MAX, type WindowBudget } from '../windows/windowed-check.ts';
import { type CheckStatistics, eventLoopTurn } from './check.ts';
import { undecidedText } from './decision.ts';

const NOTHING_COMPLETED = undecidedText('nothing-completed', '', '');

export async function linearizableInWindows(
  check: Checker['check'],
  history: RecordedHistory,
  budget: WindowBudget,
): Promise<CheckResult> {
  const windows = keyWindows(history, budget);
  const methods: Record<string, number> = {};
  const statistics = {
    operations: windows.operations,
    partitions: windows.keys,
    methods,
    configurations: 0,
  };
  const reasons: string[] = [];
  let isTested = false;
  for (const window of windows) {
    if (isPastDeadline(budget)) return { ...OUT_OF_TIME, statistics };
    const result = await check(window, budget);
    const effort = result.statistics as unknown as CheckStatistics | undefined;
    statistics.configurations += effort?.configurations ?? 0;
    for (const [method, partitions] of Object.entries(effort?.methods ?? {})) {
      methods[method] = (methods[method] ?? 0) + partitions;
    }
    if (result.verdict === 'invalid') return { ...result, statistics };
    if (result.verdict === 'valid') isTested = true;
    else if (result.reason !== NOTHING_COMPLETED) {
      reasons.push(`in the window from event ${window[0]?.index}: ${result.reason}`);
    }
    if (reasons.length >= FAILED_WINDOWS_MAX) break;
    await eventLoopTurn();
  }
  const reason = reasons[0] ?? (isTested ? null : NOTHING_COMPLETED);
  return reason === null
    ? { verdict: 'valid', statistics }
    : { verdict: 'unknown', reason, statistics };
}
