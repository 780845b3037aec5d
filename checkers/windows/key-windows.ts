// Windows for checkers whose keys are independent: each key is in exactly one window, together with
// its indeterminate operations and its final read.

import type { RecordedHistory } from '../../src/history/recorded-history.ts';
import type { History } from '../../src/history/types.ts';
import { historyOf, KeyIndex } from './key-index.ts';
import { NeedsWholeHistory, type WindowBudget } from './windowed-check.ts';

export interface KeyWindows extends Iterable<History> {
  readonly keys: number;
  readonly operations: number;
}

/** Throws `NeedsWholeHistory`, as does the iteration. */
export function keyWindows(history: RecordedHistory, budget: WindowBudget): KeyWindows {
  let operations = 0;
  const index = new KeyIndex(
    history,
    ({ key = '' }) => [key],
    budget,
    ({ began, ended }) => {
      operations++;
      if (began.key === undefined) throw new NeedsWholeHistory(`#${began.index} has no key`);
      if (ended !== null && ended.key !== began.key) {
        throw new NeedsWholeHistory(`#${began.index} completes with a different key`);
      }
    },
  );
  if (operations === 0) throw new NeedsWholeHistory('the history has no operations');
  return { keys: index.size, operations, [Symbol.iterator]: () => windowsOf(index, budget) };
}

function* windowsOf(index: KeyIndex, { windowEvents }: WindowBudget): Generator<History> {
  const keys = new Set<string>();
  let events = 0;
  for (const key of index.keys()) {
    keys.add(key);
    events += index.eventsOn(key);
    if (events < windowEvents) continue;
    yield historyOf(index.operationsOn(keys));
    keys.clear();
    events = 0;
  }
  if (keys.size > 0) yield historyOf(index.operationsOn(keys));
}
