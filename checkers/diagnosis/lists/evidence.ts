// Names operations and values in the text of an assumption.

import type { Json } from '../../../src/base/json.ts';
import { sentenceList } from '../../../src/base/text.ts';
import { show, showKey } from '../../elle/findings.ts';
import { opIndex, recordedMops, type TransactionTable } from '../../elle/transactions.ts';
import type { Occurrence } from '../classifier.ts';
import type { Operation } from './observations.ts';

/** More values would not fit in a line. */
const VALUES_MAX = 4;

/** How a sentence refers to the writes of a list or of a register. */
export type WriteNoun = 'append' | 'write';

/** For example `#12 (n1, 3.20 s)`. */
export function nameOf(table: TransactionTable, { txn, node }: Operation): string {
  const time = table.history.at(table.source[txn]!)?.time ?? 0;
  // An imported history without times has its positions there, which round to zero.
  const seconds = (time / 1e9).toFixed(2);
  const facts = [node, Number(seconds) > 0 && `${seconds} s`].filter(Boolean).join(', ');
  return `#${opIndex(table, txn)}${facts && ` (${facts})`}`;
}

export function valuesOf(table: TransactionTable, appends: readonly Operation[]): string {
  const shown = appends.slice(0, VALUES_MAX).map(({ txn, mop }) => {
    const recorded = recordedMops(table, txn)[mop - table.firstMop[txn]!] as readonly Json[];
    return show(recorded[2]);
  });
  const more = appends.length - shown.length;
  return sentenceList(more > 0 ? [...shown, `${more} more`] : shown);
}

export function keyOf({ mops }: TransactionTable, { mop }: Operation): string {
  return `key ${showKey(mops.keys[mops.key[mop]!])}`;
}

export function evidenceOf(
  table: TransactionTable,
  first: Operation,
  ...others: readonly (Operation | undefined)[]
): Pick<Occurrence, 'key' | 'ops'> {
  const key = table.mops.keys[table.mops.key[first.mop]!];
  const ops = [first, ...others].flatMap((one) => (one ? [opIndex(table, one.txn)] : []));
  return {
    key: typeof key === 'string' ? key : JSON.stringify(key),
    ops: [...new Set(ops)].sort((a, b) => a - b),
  };
}
