// Some stores apply a transaction's writes at its commit, so its reads do not see them. Such a read
// is no anomaly there, but it still depends on other transactions. It is therefore checked as if it
// had come before the writes that it missed.

import type { Json } from '../../src/base/json.ts';
import type { Events } from '../../src/history/events.ts';
import type { Op } from '../../src/history/types.ts';
import { sameValue } from './interner.ts';
import type { TransactionCheckOptions } from './report.ts';

type MicroOp = readonly Json[];

/** With `bufferedWrites`, moves each write after the reads of its transaction that missed it. */
export function inEffectiveOrder(history: Events, options: TransactionCheckOptions): Events {
  return options.bufferedWrites === true ? Array.from(history, reordered) : history;
}

function reordered(op: Op): Op {
  const { f, type, value } = op;
  if (f !== 'txn' || type === 'invoke') return op;
  if (!Array.isArray(value) || !value.every(Array.isArray)) return op;
  let mops: MicroOp[] = [];
  /** Writes that no read has returned yet. */
  let buffered: MicroOp[] = [];
  for (const mop of value as readonly MicroOp[]) {
    mops.push(mop);
    if (mop[0] !== 'r') {
      buffered.push(mop);
      continue;
    }
    const writes = buffered.filter((write) => sameValue(write[1], mop[1]));
    const isOther = (other: MicroOp): boolean => !writes.includes(other);
    if (writes.length === 0) continue;
    if (returns(mop, writes.at(-1)!)) buffered = buffered.filter(isOther);
    else mops = [...mops.filter(isOther), ...writes];
  }
  return { ...op, value: mops };
}

function returns([, , read]: MicroOp, [name, , written]: MicroOp): boolean {
  return sameValue(name === 'append' && Array.isArray(read) ? read.at(-1) : read, written);
}
