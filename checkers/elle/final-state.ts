// Checks that the last reads of a list-append history have each transaction in all of its lists or in
// none. A model without real time cannot: it may order a transaction after the last read of one list,
// and so accept a commit that never reached that list.

import type { Json } from '../../src/base/json.ts';
import { appendOf } from './append-orders.ts';
import { Findings, show, showKey } from './findings.ts';
import { READ, WRITE, writesOf } from './micro-ops.ts';
import { impliedModels } from './models.ts';
import type { Demands, TransactionReport } from './report.ts';
import {
  FAIL,
  isMarkedFinal,
  lastWriteAt,
  OK,
  opIndex,
  recordedMops,
  settledAt,
  type TransactionTable,
} from './transactions.ts';

const KIND = 'partial-commit';

/** Fewer reads that miss the end of a list are ordinary stale reads, which these models allow. */
const MISSES_MIN = 3;

/** Two appends of one transaction. The last read of a list has `kept`, and no read has `missing`. */
interface Split {
  readonly kept: number;
  readonly missing: number;
}

/** What the committed reads show. All times are positions in the history. */
interface Reads {
  /** For each key, its reads in the order of invocation. */
  readonly byKey: ReadonlyMap<number, readonly number[]>;
  /** For each append, when the first read that contains it completed. */
  readonly firstRead: ReadonlyMap<number, number>;
  /** When the most recent append in this read was invoked, or -1. */
  newestIn(read: number): number;
  /** When the last transaction with an append was invoked. */
  readonly lastWrite: number;
  /** When the most recent append was invoked that a read had returned by `lastWrite`. */
  readonly newestShown: number;
}

/**
 * Adds the partial commits to `report`. One that a lagging replica may explain is only a warning,
 * because these models allow such a replica.
 */
export function withFinalState(
  report: TransactionReport,
  table: TransactionTable,
  demands: Demands,
): TransactionReport & { readonly warning?: string } {
  if (!needsFinalState(demands) || report.verdict === 'unknown') return report;
  const last = lastReads(table);
  const splits = splitsOf(table, last);
  if (splits.length === 0) return report;
  const reads = readsOf(table, splits);
  const findings = new Findings();
  const reported = new Set<number>();
  let warning: string | undefined;
  for (const split of splits) {
    const txn = table.mops.txn[split.missing]!;
    const proof = reported.has(txn) ? undefined : proofOf(table, reads, split);
    if (proof === undefined) continue;
    const [hasRead, lacksRead] = [split.kept, split.missing].map(
      (append) => table.mops.txn[last[table.mops.key[append]!]!]!,
    );
    const ops = [txn, hasRead!, lacksRead!].map((each) => opIndex(table, each));
    const evidence =
      `#${ops[1]} read its append of ${describe(table, split.kept)}, but its append of ` +
      `${describe(table, split.missing)} is missing from #${ops[2]}, the last read of that key`;
    if (proof === 'weak') {
      warning ??=
        `#${ops[0]} may have taken effect only in part: ${evidence}. That is a partial commit, ` +
        'unless that read was stale, or the commit was still in progress';
      continue;
    }
    reported.add(txn);
    findings.add(KIND, () => ({
      summary: `#${ops[0]} took effect only in part: ${evidence}.`,
      key: table.mops.keys[table.mops.key[split.missing]!]!,
      ops,
    }));
  }
  if (reported.size > 0) {
    const anomalies = [...report.anomalies, ...findings.anomalies()];
    const counts = { ...report.counts, ...findings.counts() };
    return { ...report, verdict: 'invalid', anomalies, counts };
  }
  return warning === undefined ? report : { ...report, warning };
}

/** Whether a model has atomic commits. With snapshots in real time, it finds a partial one itself. */
function needsFinalState({ models, forbidden }: Demands): boolean {
  if (forbidden.has('G-single-item-realtime')) return false;
  return models.some(
    (model) => model === 'view-serializable' || impliedModels(model).has('read-committed'),
  );
}

/** For each key, the committed read that began last, or -1. */
function lastReads({ mops, outcome, invoked }: TransactionTable): Int32Array {
  const last = new Int32Array(mops.keys.length).fill(-1);
  for (let mop = 0; mop < mops.count; mop++) {
    const [txn, key] = [mops.txn[mop]!, mops.key[mop]!];
    if (mops.kind[mop] !== READ || outcome[txn] !== OK) continue;
    if (last[key]! < 0 || invoked[txn]! >= invoked[mops.txn[last[key]!]!]!) last[key] = mop;
  }
  return last;
}

/** The candidates, from the last reads alone. A correct history has few. */
function splitsOf(table: TransactionTable, last: Int32Array): Split[] {
  const { mops, outcome, firstMop, invoked } = table;
  const isInLastRead = new Uint8Array(mops.count);
  for (const read of last) {
    if (read < 0) continue;
    for (const append of othersAppendsIn(table, read)) isInLastRead[append] = 1;
  }
  const splits: Split[] = [];
  for (let txn = 0; txn < table.count; txn++) {
    if (outcome[txn] === FAIL) continue;
    const unread: number[] = [];
    let kept = -1;
    for (let mop = firstMop[txn]!; mop < firstMop[txn + 1]!; mop++) {
      const key = mops.key[mop]!;
      if (mops.kind[mop] !== WRITE || last[key]! < 0 || isRepeated(table, mop)) continue;
      if (isInLastRead[mop] === 1) kept = mop;
      else if (invoked[mops.txn[last[key]!]!]! > invoked[txn]!) unread.push(mop);
    }
    if (kept >= 0) for (const missing of unread) splits.push({ kept, missing });
  }
  return splits;
}

function readsOf(table: TransactionTable, splits: readonly Split[]): Reads {
  const { mops, outcome, invoked, completed } = table;
  const keys = splits.flatMap(({ kept, missing }) => [mops.key[kept]!, mops.key[missing]!]);
  const byKey = new Map(keys.map((key): [number, number[]] => [key, []]));
  const firstRead = new Map<number, number>();
  for (let mop = 0; mop < mops.count; mop++) {
    const txn = mops.txn[mop]!;
    const reads = byKey.get(mops.key[mop]!);
    if (reads === undefined || mops.kind[mop] !== READ || outcome[txn] !== OK) continue;
    reads.push(mop);
    // Transactions are numbered in the order of completion.
    for (const append of othersAppendsIn(table, mop))
      if (!firstRead.has(append)) firstRead.set(append, completed[txn]!);
  }
  for (const reads of byKey.values())
    reads.sort((a, b) => invoked[mops.txn[a]!]! - invoked[mops.txn[b]!]!);
  const newest = new Map<number, number>();
  const newestIn = (read: number): number => {
    const time =
      newest.get(read) ??
      othersAppendsIn(table, read).reduce(
        (max, one) => Math.max(max, invoked[mops.txn[one]!]!),
        -1,
      );
    newest.set(read, time);
    return time;
  };
  const lastWrite = lastWriteAt(table);
  return { byKey, firstRead, newestIn, lastWrite, newestShown: newestShownBy(table, lastWrite) };
}

/** Visits only the last element of each read. */
function newestShownBy(
  { mops, outcome, invoked, completed }: TransactionTable,
  time: number,
): number {
  let newest = -1;
  for (let mop = 0; mop < mops.count && completed[mops.txn[mop]!]! < time; mop++) {
    const txn = mops.txn[mop]!;
    if (mops.kind[mop] !== READ || outcome[txn] !== OK || mops.lists.lengthOf(mop) === 0) continue;
    const append = appendOf(mops, mops.key[mop]!, mops.lists.lastOf(mop));
    if (append >= 0 && mops.txn[append] !== txn)
      newest = Math.max(newest, invoked[mops.txn[append]!]!);
  }
  return newest;
}

/** `weak` if the last reads lack the append, but may all be stale. */
function proofOf(
  table: TransactionTable,
  { byKey, firstRead, newestIn, lastWrite, newestShown }: Reads,
  { kept, missing }: Split,
): 'strong' | 'weak' | undefined {
  if (firstRead.has(missing)) return undefined;
  const { mops, invoked } = table;
  const since = settledAt(table, mops.txn[missing]!, firstRead.get(kept)!);
  const reads = byKey.get(mops.key[missing]!)!;
  const reader = mops.txn[reads.at(-1)!]!;
  if (invoked[reader]! < since) return undefined;
  if (isMarkedFinal(table, reader)) return 'strong';
  // A part of an indeterminate transaction may still be prepared, and later appends need not wait for it.
  const hasEnded = table.outcome[mops.txn[missing]!] === OK || invoked[reader]! > lastWrite;
  if (newestIn(reads.at(-1)!) > since) return hasEnded ? 'strong' : 'weak';
  const isFinal = invoked[reader]! > lastWrite && lastWrite > since;
  if (isFinal && newestShown > since) return 'weak';
  const seesKept = mops.txn[byKey.get(mops.key[kept]!)!.at(-1)!] === reader;
  // The whole transaction may have become visible after this read.
  if (!seesKept && invoked[reader]! < firstRead.get(kept)!) return undefined;
  const earlier = reads.at(-MISSES_MIN);
  const isMissedOften = earlier !== undefined && invoked[mops.txn[earlier]!]! > since;
  return isFinal || isMissedOften ? 'weak' : undefined;
}

/** The appends that a read contains, except those of its own transaction. */
function othersAppendsIn(table: TransactionTable, read: number): number[] {
  const { mops } = table;
  return mops.lists
    .of(read)
    .map((value) => appendOf(mops, mops.key[read]!, value))
    .filter((one) => one >= 0 && mops.txn[one] !== mops.txn[read] && !isRepeated(table, one));
}

/** A read of an element that was appended twice has no certain source. */
function isRepeated({ mops }: TransactionTable, append: number): boolean {
  return (
    mops.sameWrites.size > 0 && writesOf(mops, mops.key[append]!, mops.code[append]!).length > 1
  );
}

/** For example `2 to key k1`. */
function describe(table: TransactionTable, append: number): string {
  const txn = table.mops.txn[append]!;
  const [, key, value] = recordedMops(table, txn)[append - table.firstMop[txn]!] as readonly Json[];
  return `${show(value)} to key ${showKey(key)}`;
}
