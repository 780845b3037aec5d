// Diagnoses an invalid history of register transactions. Its only hypothesis is a partial commit.

import { canonicalJson, type Json } from '../../../src/base/json.ts';
import type { Events } from '../../../src/history/events.ts';
import type { History } from '../../../src/history/types.ts';
import type { TransactionReport } from '../../elle/report.ts';
import { readTransactions, type TransactionTable } from '../../elle/transactions.ts';
import type { Classification, DiagnosisBudget } from '../classifier.ts';
import { type PartialCommit, partialCommits } from './partial-commits.ts';

/** `check` is the checker with the options of the original check, whose result is `report`. */
export function classifyRegisterTransactions(
  history: Events,
  report: TransactionReport,
  check: (history: History) => TransactionReport,
  budget: DiagnosisBudget,
): Classification {
  const undecided = { occurrences: [], rest: report.anomalies };
  if (!budget.spend(history.length)) return undecided;
  const table = readTransactions(history, 'rw-register');
  const found = partialCommits(table);
  if (found.length === 0 || !budget.spend(history.length)) return undecided;
  const { verdict, anomalies } = check(withoutMissingWrites(table, found));
  if (verdict === 'unknown') return undecided;
  return {
    occurrences: found.map(({ txn: _, missingKeys: __, ...occurrence }) => occurrence),
    rest: anomalies,
  };
}

/** Each transaction keeps its reads of a missing key up to its first write of that key. */
function withoutMissingWrites(table: TransactionTable, found: readonly PartialCommit[]): History {
  const events = Array.from(table.history);
  for (const { txn, missingKeys } of found) {
    const missing = new Set([...missingKeys].map((key) => canonicalJson(table.mops.keys[key]!)));
    for (const position of new Set([table.invoked[txn]!, table.source[txn]!])) {
      const op = events[position];
      if (!Array.isArray(op?.value)) continue;
      const written = new Set<string>();
      const value = (op.value as readonly (readonly Json[])[]).filter(([name, key = null]) => {
        const id = canonicalJson(key);
        if (name !== 'r' && missing.has(id)) written.add(id);
        return !written.has(id);
      });
      events[position] = { ...op, value };
    }
  }
  return events;
}
