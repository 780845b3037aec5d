// Single operations, judged as transactions that do nothing else: so that whatever is known of
// transactions and their models holds for them too.

import type { Checker } from '../checkers/checker.ts';
import type { Json } from '../src/base/json.ts';
import type { Op } from '../src/history/types.ts';

/**
 * Judges every operation as a transaction of its own. `performed`: its reads and writes, as an
 * event of it tells them.
 */
export function asTransactions(checker: Checker, performed: (op: Op) => readonly Json[]): Checker {
  const alone = (op: Op): Op =>
    op.process === 'nemesis' ? op : { ...op, f: 'txn', value: performed(op) };
  return { ...checker, check: (history, budget) => checker.check(history.map(alone), budget) };
}

/** What a read has returned; nobody knows before it has. */
export function readOf({ key = '', value = null, type }: Op): Json {
  return ['r', key, type === 'ok' ? value : null];
}
