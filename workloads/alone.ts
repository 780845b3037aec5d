// Single operations, judged as transactions that do nothing else: so that whatever is known of
// transactions and their models holds for them too.

import type { Checker, OnlineCheck } from '../checkers/checker.ts';
import { windowedCheckOf, withWindows } from '../checkers/windows/windowed-check.ts';
import type { Json } from '../src/base/json.ts';
import type { RecordedHistory } from '../src/history/recorded-history.ts';
import type { Op } from '../src/history/types.ts';

/**
 * Judges every operation as a transaction of its own. `performed`: its reads and writes, as an
 * event of it tells them.
 */
export function asTransactions(checker: Checker, performed: (op: Op) => readonly Json[]): Checker {
  const alone = (op: Op): Op =>
    op.process === 'nemesis' ? op : { ...op, f: 'txn', value: performed(op) };
  const { online } = checker;
  const windowed = windowedCheckOf(checker);
  return withWindows(
    {
      ...checker,
      check: (history, budget) => checker.check(history.map(alone), budget),
      ...(online === undefined ? {} : { online: () => mappedOnline(online(), alone) }),
    },
    windowed && {
      ...windowed,
      check: (history, budget) => windowed.check(mappedHistory(history, alone), budget),
    },
  );
}

function mappedOnline(online: OnlineCheck, map: (op: Op) => Op): OnlineCheck {
  return { push: (op) => online.push(map(op)), advance: (time) => online.advance(time) };
}

function mappedHistory(history: RecordedHistory, map: (op: Op) => Op): RecordedHistory {
  return {
    length: history.length,
    slice: (from, to) => history.slice(from, to).map(map),
    *[Symbol.iterator]() {
      for (const op of history) yield map(op);
    },
  };
}

/** What a read has returned; nobody knows before it has. */
export function readOf({ key = '', value = null, type }: Op): Json {
  return ['r', key, type === 'ok' ? value : null];
}
