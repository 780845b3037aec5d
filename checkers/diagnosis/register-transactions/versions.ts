// What clients observed of each register: its versions, and the reads that returned them. All times
// are positions in the history.

import { NIL_CODE } from '../../elle/interner.ts';
import { READ, WRITE, writesOf } from '../../elle/micro-ops.ts';
import { FAIL, OK, type TransactionTable } from '../../elle/transactions.ts';
import {
  mopsOf,
  type Observations,
  type Operation,
  operationOf,
  type Write,
} from '../lists/observations.ts';

/** A committed read of another transaction's write, or of the initial state. */
export interface Read extends Operation {
  /** Undefined for the initial state. */
  readonly version: Version | undefined;
  /** Whether its transaction then wrote the key. */
  isOverwritten: boolean;
}

/** The last write of a transaction to a key. `knownAt` counts the reads of all keys. */
export interface Version extends Write<Read> {
  /** In the order of invocation. */
  readonly reads: Read[];
  /** The read of the same key on which its transaction built. */
  base?: Read;
  /** The operation that completed at `knownAt`. */
  witness?: Operation;
  /** When the last read of it, or of a version that builds on it, began. Otherwise -1. */
  seenUntil: number;
}

export interface Register {
  /** Those that were acknowledged or read, in the order of `knownAt`. */
  readonly versions: readonly Version[];
  /** In the order of invocation. */
  readonly reads: readonly Read[];
}

export interface Registers {
  readonly registers: readonly Register[];
  /** By transaction. */
  readonly versionsOf: readonly (readonly Version[])[];
  readonly readsOf: readonly (readonly Read[])[];
  /** The versions of refused transactions that took effect. */
  readonly refused: readonly Version[];
}

/** Omits the values that were written twice, because their reads have no certain source. */
export function observeRegisters(seen: Observations): Registers {
  const { table } = seen;
  const { mops, outcome } = table;
  seen.spend(mops.count);
  const versionsOf = Array.from(outcome, (_, txn) => writtenBy(table, txn));
  const byWrite = new Map(versionsOf.flat().map((version) => [version.mop, version]));
  const readsOf = Array.from(outcome, (_, txn) => readBy(table, txn, byWrite));
  const reads = readsOf.flat().sort((a, b) => a.invoked - b.invoked);
  for (const read of reads) noteRead(table, read, versionsOf[read.txn]!);
  for (const own of versionsOf) noteKnown(own);
  for (const read of reads.toReversed()) noteSeen(read);
  // An aborted transaction that is not visible after its end was a dirty read, which stays G1a.
  const tookEffect = ({ txn }: Version): boolean =>
    outcome[txn] !== FAIL ||
    !seen.hasTransactions ||
    versionsOf[txn]!.some(({ lastRead, completed }) => (lastRead?.invoked ?? -1) > completed);
  const known = [...byWrite.values()]
    .filter((version) => version.knownAt < Infinity && tookEffect(version))
    .sort((a, b) => a.knownAt - b.knownAt);
  const registers = mops.keys.map(() => ({ versions: [] as Version[], reads: [] as Read[] }));
  for (const version of known) registers[mops.key[version.mop]!]!.versions.push(version);
  for (const read of reads) {
    if (read.version === undefined || tookEffect(read.version))
      registers[mops.key[read.mop]!]!.reads.push(read);
  }
  const refused = known.filter(({ txn, firstRead }) => outcome[txn] === FAIL && firstRead);
  return { registers, versionsOf, readsOf, refused };
}

function writtenBy(table: TransactionTable, txn: number): Version[] {
  const { mops, outcome } = table;
  return mopsOf(table, txn)
    .filter((mop) => mops.kind[mop] === WRITE && mops.intermediate[mop] === 0)
    .filter((mop) => writesOf(mops, mops.key[mop]!, mops.code[mop]!).length === 1)
    .map((mop) => ({
      ...operationOf(table, mop),
      isAcknowledged: outcome[txn] === OK,
      knownAt: Infinity,
      reads: [],
      seenUntil: -1,
    }));
}

/** No hypothesis explains a read of an unwritten, intermediate or future value, so these are omitted. */
function readBy(
  table: TransactionTable,
  txn: number,
  byWrite: ReadonlyMap<number, Version>,
): Read[] {
  const { mops, outcome, completed } = table;
  if (outcome[txn] !== OK) return [];
  return mopsOf(table, txn).flatMap((mop) => {
    if (mops.kind[mop] !== READ || mops.previous[mop]! >= 0) return [];
    const write = mops.writes.get(mops.key[mop]!, mops.code[mop]!);
    const version = byWrite.get(write);
    const isTraced = version
      ? version.txn !== txn && version.invoked < completed[txn]! && mops.code[mop] !== NIL_CODE
      : write < 0 && mops.code[mop] === NIL_CODE;
    return isTraced ? { ...operationOf(table, mop), version, isOverwritten: false } : [];
  });
}

/** `own` are the versions of the reader. */
function noteRead({ mops }: TransactionTable, read: Read, own: readonly Version[]): void {
  const next = own.find(({ mop }) => mops.key[mop] === mops.key[read.mop]);
  if (next !== undefined) {
    next.base = read;
    read.isOverwritten = true;
  }
  const { version } = read;
  if (version === undefined) return;
  version.reads.push(read);
  version.lastRead = read;
  if (read.completed < (version.firstRead?.completed ?? Infinity)) version.firstRead = read;
}

/** A transaction takes effect as a whole, so a read of one of its versions proves all of them. */
function noteKnown(own: readonly Version[]): void {
  const witnesses = own.flatMap((version): Operation[] => [
    ...(version.isAcknowledged ? [version] : []),
    ...(version.firstRead ? [version.firstRead] : []),
  ]);
  const [witness] = witnesses.sort((a, b) => a.completed - b.completed);
  if (witness === undefined) return;
  for (const version of own) Object.assign(version, { witness, knownAt: witness.completed });
}

/** Takes the reads from the last to the first, so it visits each version once. */
function noteSeen({ version, invoked }: Read): void {
  for (let at = version; at !== undefined && at.seenUntil < invoked; at = at.base?.version)
    at.seenUntil = invoked;
}
