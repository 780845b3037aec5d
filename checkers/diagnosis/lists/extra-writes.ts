// Appends that took effect more often than their clients were told: twice, or despite a refusal.

import { FAIL, type TransactionTable } from '../../elle/transactions.ts';
import type { Assumption } from './edits.ts';
import { evidenceOf, keyOf, nameOf, valuesOf, type WriteNoun } from './evidence.ts';
import type { Lineage } from './lineage.ts';
import type { Write } from './observations.ts';

export function repeatedWrites(table: TransactionTable, list: Lineage): Assumption[] {
  return list.appends
    .filter(({ repeatedIn }) => repeatedIn !== undefined)
    .map((append) => ({
      hypotheses: ['write-applied-twice'],
      assumption:
        `the append of ${valuesOf(table, [append])} to ${keyOf(table, append)} by ` +
        `${nameOf(table, append)} took effect twice: ${nameOf(table, append.repeatedIn!)} read ` +
        'it more than once',
      ...evidenceOf(table, append, append.repeatedIn),
      edits: [{ kind: 'deduplicate', key: list.key }],
    }));
}

/** Reading a transaction in `rolledBack` is a dirty read, which keeps the name G1a. */
export function refusedWrites(
  table: TransactionTable,
  list: Lineage,
  rolledBack: ReadonlySet<number>,
): Assumption[] {
  return list.appends
    .filter(
      ({ txn, firstRead }) => table.outcome[txn] === FAIL && firstRead && !rolledBack.has(txn),
    )
    .map((append) => refusedWrite(table, append, 'append'));
}

export function refusedWrite(table: TransactionTable, write: Write, noun: WriteNoun): Assumption {
  return {
    hypotheses: ['refused-write-applied'],
    assumption:
      `the ${noun} of ${valuesOf(table, [write])} to ${keyOf(table, write)} by ` +
      `${nameOf(table, write)} took effect although it was refused: ` +
      `${nameOf(table, write.firstRead!)} read it`,
    ...evidenceOf(table, write, write.firstRead),
    edits: [{ kind: 'indeterminate', txn: write.txn }],
  };
}
