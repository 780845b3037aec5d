// What is to be decided of registers, in integers: the last writes of transactions, and for each
// read whose write it may have seen. Reads of indeterminate transactions say nothing.

import { INITIAL, type Problem } from './decide/problem.ts';
import { NIL_CODE } from './interner.ts';
import { READ, showsOwnWrite, WRITE, writesOf } from './micro-ops.ts';
import type { TimeOrder } from './time-pairs.ts';
import { FAIL, OK, type TransactionTable, unacknowledgedWrites } from './transactions.ts';

/** Which reads count. */
export type CountingReads =
  /** The first of each key, since a later one shows the same or contradicts its transaction. */
  | 'first'
  /** All that show what another transaction wrote. */
  | 'all'
  /** Those of a key that the transaction writes later, whoever wrote it and whether half done. */
  | 'overwritten';

export interface RegisterReads {
  readonly counting: CountingReads;
  /** The value that is the initial state, besides null. */
  readonly initialCode: number | undefined;
}

/** Must not be asked where some read saw what can have no writer. */
export function registerProblem(
  table: TransactionTable,
  { nodeCount, pairs }: TimeOrder,
  { counting, initialCode }: RegisterReads,
): Problem {
  const { mops, outcome, count } = table;
  const writeOfMop = new Int32Array(mops.count).fill(-1);
  const writes = lastWrites(table, writeOfMop);
  const readStart = new Int32Array(count + 1);
  const readTxn: number[] = [];
  const readKey: number[] = [];
  const isUpdated: number[] = [];
  const writtenBefore: number[] = [];
  let written = 0;
  const seenStart: number[] = [0];
  const seen: number[] = [];
  const latest = new Int32Array(mops.keys.length).fill(-1);
  // Under read-uncommitted, a write that may have been aborted can be read, and orders nothing.
  const failed = counting === 'overwritten' ? unacknowledgedWrites(table) : undefined;
  const addRead = (mop: number) => {
    if (failed !== undefined && failed.get(mops.key[mop]!, mops.code[mop]!) >= 0) return;
    const before = seen.length;
    addSeen(table, mop, initialCode, counting === 'overwritten', writeOfMop, seen);
    if (seen.length === before) return;
    latest[mops.key[mop]!] = readTxn.length;
    readTxn.push(mops.txn[mop]!);
    readKey.push(mops.key[mop]!);
    isUpdated.push(0);
    writtenBefore.push(written);
    seenStart.push(seen.length);
  };
  for (let txn = 0; txn < count; txn += 1) {
    readStart[txn] = readTxn.length;
    written = 0;
    for (let mop = table.firstMop[txn]!; mop < table.firstMop[txn + 1]!; mop += 1) {
      if (outcome[txn] !== OK) continue;
      if (mops.kind[mop] === READ) {
        if (counts(table, mop, counting)) addRead(mop);
        continue;
      }
      if (mops.intermediate[mop] === 1) continue;
      if (latest[mops.key[mop]!]! >= readStart[txn]!) isUpdated[latest[mops.key[mop]!]!] = 1;
      written += 1;
    }
  }
  readStart[count] = readTxn.length;
  return {
    count,
    happened: outcome.map((one) => (one === OK ? 1 : 0)),
    keyCount: mops.keys.length,
    ...writes,
    isPlaced: new Uint8Array(writes.writeTxn.length),
    readStart,
    readTxn: Int32Array.from(readTxn),
    readKey: Int32Array.from(readKey),
    isUpdated: Uint8Array.from(isUpdated),
    writtenBefore: Int32Array.from(writtenBefore),
    seenStart: Int32Array.from(seenStart),
    seen: Int32Array.from(seen),
    nodeCount,
    time: pairs,
    known: { from: new Int32Array(0), to: new Int32Array(0) },
  };
}

/** Numbers the last write of each transaction to each key; `writeOfMop` is filled with them. */
function lastWrites(table: TransactionTable, writeOfMop: Int32Array) {
  const { mops, outcome, count } = table;
  const writeStart = new Int32Array(count + 1);
  const writeTxn: number[] = [];
  const writeKey: number[] = [];
  for (let txn = 0; txn < count; txn += 1) {
    writeStart[txn] = writeTxn.length;
    if (outcome[txn] === FAIL) continue;
    for (let mop = table.firstMop[txn]!; mop < table.firstMop[txn + 1]!; mop += 1) {
      if (mops.kind[mop] !== WRITE || mops.intermediate[mop] === 1) continue;
      writeOfMop[mop] = writeTxn.length;
      writeTxn.push(txn);
      writeKey.push(mops.key[mop]!);
    }
  }
  writeStart[count] = writeTxn.length;
  return {
    writeStart,
    writeTxn: Int32Array.from(writeTxn),
    writeKey: Int32Array.from(writeKey),
  };
}

function counts({ mops, firstMop }: TransactionTable, read: number, which: CountingReads): boolean {
  if (which === 'first') return mops.previous[read]! < 0;
  if (which === 'all') return !showsOwnWrite(mops, read);
  for (let mop = read + 1; mop < firstMop[mops.txn[read]! + 1]!; mop += 1) {
    if (mops.kind[mop] === WRITE && mops.key[mop] === mops.key[read]) return true;
  }
  return false;
}

/** Adds the writes that a read may have seen; none where that says nothing of others. */
function addSeen(
  table: TransactionTable,
  read: number,
  initialCode: number | undefined,
  isHalfDone: boolean,
  writeOfMop: Int32Array,
  seen: number[],
): void {
  const { mops } = table;
  const [key, code, reader] = [mops.key[read]!, mops.code[read]!, mops.txn[read]!];
  if (code === NIL_CODE) {
    if (!isHalfDone) seen.push(INITIAL);
    return;
  }
  const writes = writesOf(mops, key, code);
  const isInitial = code === initialCode || writes.length === 0;
  // What may have been there before, or by its own hand, orders nothing that is half done.
  if (isHalfDone && (isInitial || writes.some((write) => mops.txn[write] === reader))) return;
  if (isInitial) seen.push(INITIAL);
  for (const write of writes) {
    const writer = mops.txn[write]!;
    if (writer === reader || table.outcome[writer] === FAIL) continue;
    const last = isHalfDone ? lastWriteOf(table, write) : write;
    if (writeOfMop[last]! >= 0) seen.push(writeOfMop[last]!);
  }
}

function lastWriteOf({ mops, firstMop }: TransactionTable, write: number): number {
  let last = write;
  for (let mop = write + 1; mop < firstMop[mops.txn[write]! + 1]!; mop += 1) {
    if (mops.kind[mop] === WRITE && mops.key[mop] === mops.key[write]) last = mop;
  }
  return last;
}
