// What the models with sessions are decided from, as columns: the order of each session, who read
// which key from whom, and who wrote what. Everything after this step works on integers.

import { type Findings, show, showKey } from '../elle/findings.ts';
import { NIL_CODE } from '../elle/interner.ts';
import { int32Column } from '../elle/large-columns.ts';
import { WRITE } from '../elle/micro-ops.ts';
import { checkRegisterReads } from '../elle/register-reads.ts';
import {
  FAIL,
  INFO,
  OK,
  opIndex,
  recordedMops,
  type TransactionTable,
} from '../elle/transactions.ts';
import { type ReadsAndWrites, ReadsAndWritesBuilder } from './reads-and-writes.ts';

/** In the place of a writer: the initial state. */
export const INITIAL = -1;

export interface Dependencies extends ReadsAndWrites {
  readonly table: TransactionTable;
  readonly count: number;
  readonly keyCount: number;
  /** 1 for what took effect: ok transactions, and indeterminate ones whose write was read. */
  readonly happened: Uint8Array;
  /** Per transaction: the one before it in its session, or -1. */
  readonly previous: Int32Array;
  /**
   * Per transaction: the one after it in its session, or -1. Where a process went on after an
   * indeterminate transaction, that one is left aside, because nothing is after it.
   */
  readonly next: Int32Array;
  /** Whether a read micro-operation tells anything. */
  readonly isCounted: (mop: number) => boolean;
  /** Whose version a read micro-operation that counts shows, the reader's own included. */
  readonly writerOfRead: (mop: number) => number;
  /** Writers of a key of which the first is known to have come before the second. */
  readonly versions: readonly {
    readonly key: number;
    readonly before: number;
    readonly after: number;
  }[];
}

/**
 * Reads the columns off a table of registers. What no model allows is added to the findings: reads
 * of failed, intermediate and unwritten values, and of own writes that were not the latest.
 */
export function registerDependencies(table: TransactionTable, findings: Findings): Dependencies {
  const { mops, count } = table;
  const columns = new ReadsAndWritesBuilder(mops, count);
  /** Per key: who wrote it last so far, and with which micro-operation. */
  const lastWriter = int32Column(mops.keys.length).fill(-1);
  const lastWrite = int32Column(mops.keys.length);
  const happened = new Uint8Array(count);
  const { writers, isIntermediate } = traceValues(table);
  let hasBadReads = false;
  for (let txn = 0; txn < count; txn += 1) {
    const isOk = table.outcome[txn] === OK;
    if (isOk) happened[txn] = 1;
    for (let mop = table.firstMop[txn]!; mop < table.firstMop[txn + 1]!; mop += 1) {
      const key = mops.key[mop]!;
      const own = lastWriter[key] === txn ? lastWrite[key]! : -1;
      if (mops.kind[mop] === WRITE) {
        lastWriter[key] = txn;
        lastWrite[key] = mop;
        if (own < 0) columns.addWrite(key);
        continue;
      }
      const code = mops.code[mop]!;
      if (!isOk || (own >= 0 && mops.code[own] === code)) continue;
      const writer = writers[mop]!;
      if (writer === txn) {
        addOwnRead(table, mop, own, findings);
        continue;
      }
      if (writer === INITIAL) hasBadReads ||= code !== NIL_CODE;
      else {
        hasBadReads ||= isIntermediate[mop] === 1 || table.outcome[writer] === FAIL;
        if (table.outcome[writer] === INFO) happened[writer] = 1;
      }
      columns.addRead(key, writer, own >= 0);
    }
    columns.end(txn);
  }
  if (hasBadReads) checkRegisterReads(table, false, findings);
  return {
    table,
    count,
    keyCount: mops.keys.length,
    happened,
    ...sessions(table, happened),
    ...columns.build(),
    isCounted: (mop) => table.outcome[mops.txn[mop]!] === OK,
    writerOfRead: (mop) => writers[mop]!,
    versions: [],
  };
}

/**
 * Per micro-operation: the writer of its value, or INITIAL, and 1 if that write was intermediate.
 * In a loop of their own, without unpredictable branches, these lookups overlap their cache misses.
 */
function traceValues({ mops }: TransactionTable): {
  readonly writers: Int32Array;
  readonly isIntermediate: Uint8Array;
} {
  const { count, writes, key, code, txn, intermediate } = mops;
  const traced = { writers: int32Column(count), isIntermediate: new Uint8Array(count) };
  const { writers, isIntermediate } = traced;
  for (let mop = 0; mop < count; mop += 1) {
    writers[mop] = code[mop] === NIL_CODE ? INITIAL : writes.get(key[mop]!, code[mop]!);
  }
  for (let mop = 0; mop < count; mop += 1) {
    const write = writers[mop]!;
    if (write < 0) continue;
    writers[mop] = txn[write]!;
    isIntermediate[mop] = intermediate[write]!;
  }
  return traced;
}

/** An ok transaction is before whatever its process did next, unless that did not happen. */
export function sessions(
  table: TransactionTable,
  happened: Uint8Array,
): Pick<Dependencies, 'previous' | 'next'> {
  const previous = int32Column(table.count).fill(-1);
  const next = int32Column(table.count).fill(-1);
  const latest = new Map<number, number>();
  for (let txn = 0; txn < table.count; txn += 1) {
    if (happened[txn] === 0) continue;
    const process = table.process[txn]!;
    const before = latest.get(process);
    if (before !== undefined) {
      previous[txn] = before;
      next[before] = txn;
    }
    // An indeterminate transaction may take effect at any later time: nothing comes after it.
    if (table.outcome[txn] === OK) latest.set(process, txn);
  }
  return { previous, next };
}

function addOwnRead(table: TransactionTable, mop: number, own: number, findings: Findings): void {
  const { mops } = table;
  const txn = mops.txn[mop]!;
  const op = opIndex(table, txn);
  const key = mops.keys[mops.key[mop]!]!;
  const recorded = recordedMops(table, txn)[mop - table.firstMop[txn]!] as readonly unknown[];
  const value = show(recorded[2] as string);
  const why =
    own < 0 ? 'before it wrote that value itself' : 'which it had already overwritten itself';
  findings.add('internal', () => ({
    summary: `#${op} read ${value} in key ${showKey(key)}, ${why}.`,
    key,
    ops: [op],
  }));
}

/**
 * After an own write a transaction reads that write: histories are well-formed in this sense in
 * Biswas and Enea's definitions. Adds `internal` for every read that shows something else.
 */
export function checkOwnWrites(dependencies: Dependencies, findings: Findings): void {
  const { table, readStart, readKey, readAfterOwn } = dependencies;
  if (!readAfterOwn.includes(1)) return;
  for (let txn = 0; txn < dependencies.count; txn += 1) {
    for (let read = readStart[txn]!; read < readStart[txn + 1]!; read += 1) {
      if (readAfterOwn[read] === 0) continue;
      const op = opIndex(table, txn);
      const key = table.mops.keys[readKey[read]!]!;
      findings.add('internal', () => ({
        summary: `#${op} wrote key ${showKey(key)} and then read a different value from it.`,
        key,
        ops: [op],
      }));
    }
  }
}
