// A read can be stale although no single key shows it: other keys decide the order of concurrent
// writes. Finding each such read would take a search, so one assumption covers all read-only
// transactions.

import type { Anomaly } from '../../checker.ts';
import { READ } from '../../elle/micro-ops.ts';
import { OK, type TransactionTable } from '../../elle/transactions.ts';
import type { Assumption } from '../lists/edits.ts';
import { mopsOf } from '../lists/observations.ts';
import { backdating } from './stale-reads.ts';
import type { Registers } from './versions.ts';

/** Undefined if there is no anomaly to explain, or no read-only transaction. */
export function staleSnapshots(
  table: TransactionTable,
  { readsOf }: Registers,
  anomalies: readonly Anomaly[],
): Assumption | undefined {
  const isReadOnly = (txn: number): boolean =>
    table.outcome[txn] === OK && mopsOf(table, txn).every((mop) => table.mops.kind[mop] === READ);
  const reads = readsOf.filter((_, txn) => isReadOnly(txn)).flat();
  const [anomaly] = anomalies;
  if (anomaly === undefined || reads.length === 0) return undefined;
  return {
    hypotheses: ['stale-read', 'lost-write'],
    assumption:
      'some read-only transactions were stale, or writes were lost: all transactions have a valid ' +
      'order if those may return states from before they began',
    ops: anomaly.ops.toSorted((a, b) => a - b),
    edits: reads.map(backdating),
  };
}
