// Finds the register transactions that committed in part. A register keeps no trace of an overwritten
// value, so the only proof is a key whose final value is older than the transaction.

import { sentenceList } from '../../../src/base/text.ts';
import { READ, WRITE, writesOf } from '../../elle/micro-ops.ts';
import {
  FAIL,
  isMarkedFinal,
  lastWriteAt,
  OK,
  settledAt,
  type TransactionTable,
} from '../../elle/transactions.ts';
import type { Assumption } from '../lists/edits.ts';
import { evidenceOf, keyOf, nameOf, valuesOf } from '../lists/evidence.ts';
import { mopsOf, operationOf } from '../lists/observations.ts';

/** Fewer reads directly after the transaction may be fractured reads that would have healed. */
const MISSES_MIN = 3;

/** The committed reads of other transactions' values, in the order of invocation. */
interface Reads {
  readonly byKey: readonly (readonly number[])[];
  readonly byWrite: ReadonlyMap<number, readonly number[]>;
  readonly lastWrite: number;
}

export function partialCommits(table: TransactionTable): Assumption[] {
  const reads = readsOf(table);
  const found: Assumption[] = [];
  for (let txn = 0; txn < table.count; txn++) {
    const one = table.outcome[txn] === FAIL ? undefined : partialCommitOf(table, reads, txn);
    if (one !== undefined) found.push(one);
  }
  return found;
}

function readsOf(table: TransactionTable): Reads {
  const { mops, outcome, invoked } = table;
  const all = mops.txn
    .map((_, mop) => mop)
    .filter((mop) => mops.kind[mop] === READ && outcome[mops.txn[mop]!] === OK)
    .sort((a, b) => invoked[mops.txn[a]!]! - invoked[mops.txn[b]!]!);
  const byKey = mops.keys.map((): number[] => []);
  const byWrite = new Map<number, number[]>();
  for (const read of all) {
    const writes = sourcesOf(table, read);
    if (writes.some((write) => mops.txn[write] === mops.txn[read])) continue;
    byKey[mops.key[read]!]!.push(read);
    if (writes.length !== 1) continue;
    if (!byWrite.has(writes[0]!)) byWrite.set(writes[0]!, []);
    byWrite.get(writes[0]!)!.push(read);
  }
  return { byKey, byWrite, lastWrite: lastWriteAt(table) };
}

/** The writes of the value that this micro-operation read or wrote. */
function sourcesOf({ mops }: TransactionTable, mop: number): readonly number[] {
  return writesOf(mops, mops.key[mop]!, mops.code[mop]!);
}

function partialCommitOf(
  table: TransactionTable,
  reads: Reads,
  txn: number,
): Assumption | undefined {
  const { mops, invoked, completed } = table;
  const writes = mopsOf(table, txn).filter(
    (mop) => mops.kind[mop] === WRITE && mops.intermediate[mop] === 0,
  );
  const seen = writes.flatMap((write) => reads.byWrite.get(write) ?? []);
  if (seen.length === 0 || writes.length < 2) return undefined;
  const endOf = (read: number): number => completed[mops.txn[read]!]!;
  const firstRead = seen.reduce((time, read) => Math.min(time, endOf(read)), Infinity);
  const dueAt = settledAt(table, txn, firstRead);
  const readers = new Set(seen.map((read) => mops.txn[read]!));
  // Before that, the whole transaction may just not have been visible yet.
  const followsPart = (key: number): boolean => {
    const reader = mops.txn[reads.byKey[key]!.at(-1)!]!;
    return readers.has(reader) || invoked[reader]! > firstRead;
  };
  const missing = writes.flatMap((write) => {
    const read = firstFinalMiss(table, reads, write, dueAt);
    return read === undefined || !followsPart(mops.key[write]!)
      ? []
      : { write: operationOf(table, write), read: operationOf(table, read) };
  });
  const [first] = missing;
  if (first === undefined) return undefined;
  const witness = operationOf(
    table,
    seen.reduce((a, b) => (endOf(b) > endOf(a) ? b : a)),
  );
  // Otherwise, the whole transaction may have been lost after its last read.
  const isFinal = witness.invoked > reads.lastWrite && reads.lastWrite > dueAt;
  if (witness.completed < first.read.invoked && !isFinal) return undefined;
  const kept = operationOf(table, sourcesOf(table, witness.mop)[0]!);
  const parts = missing.map(({ write }) => `${valuesOf(table, [write])} to ${keyOf(table, write)}`);
  return {
    hypotheses: ['partial-commit'],
    assumption:
      `the transaction ${nameOf(table, kept)} took effect only in part: ${nameOf(table, witness)} read ` +
      `its write of ${valuesOf(table, [kept])} to ${keyOf(table, kept)}, but its ` +
      `${parts.length === 1 ? `write of ${parts[0]} is` : `writes of ${sentenceList(parts)} are`} ` +
      `missing from ${nameOf(table, first.read)} on`,
    ...evidenceOf(table, first.write, witness, first.read),
    edits: missing.map(({ write }) => ({ kind: 'omit', mop: write.mop })),
  };
}

/** The first of the last reads of the key, if they prove that it never got this write. */
function firstFinalMiss(
  table: TransactionTable,
  reads: Reads,
  write: number,
  dueAt: number,
): number | undefined {
  const { mops, invoked, completed, outcome } = table;
  if (reads.byWrite.has(write) || sourcesOf(table, write).length > 1) return undefined;
  const isOlder = (other: number): boolean =>
    outcome[mops.txn[other]!] === OK && completed[mops.txn[other]!]! < invoked[mops.txn[write]!]!;
  const last = reads.byKey[mops.key[write]!]!.slice(-MISSES_MIN).filter(
    (read) => invoked[mops.txn[read]!]! > dueAt,
  );
  if (last.length === 0 || !last.every((read) => sourcesOf(table, read).every(isOlder)))
    return undefined;
  const reader = mops.txn[last.at(-1)!]!;
  const isFinal =
    isMarkedFinal(table, reader) || (invoked[reader]! > reads.lastWrite && reads.lastWrite > dueAt);
  return isFinal || last.length === MISSES_MIN ? last[0] : undefined;
}
