// Appends that took effect more often than their clients were told: twice, or despite a refusal.

import { FAIL, type TransactionTable } from '../../elle/transactions.ts';
import type { Assumption } from './edits.ts';
import { evidenceOf, keyOf, nameOf, valuesOf } from './evidence.ts';
import type { Lineage } from './lineage.ts';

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
    .map((append) => ({
      hypotheses: ['refused-write-applied'],
      assumption:
        `the append of ${valuesOf(table, [append])} to ${keyOf(table, append)} by ` +
        `${nameOf(table, append)} took effect although it was refused: ` +
        `${nameOf(table, append.firstRead!)} read it`,
      ...evidenceOf(table, append, append.firstRead),
      edits: [{ kind: 'indeterminate', txn: append.txn }],
    }));
}
