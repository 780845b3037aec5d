// The session guarantees of Terry et al. ("Session Guarantees for Weakly Consistent Replicated
// Data", PDIS 1994), one by one, with transactions in the place of their operations.
//
// There is an order of the versions of each key, the initial state first, in which no read shows an
// older version than one that the reader had to know of. A transaction knows of t2 if
//   read-your-writes      t2 is before it in its session
//   monotonic-reads       one before it in its session read from t2
//   monotonic-writes      it reads from one that came after t2 in a session
//   writes-follow-reads   it reads from one that read from t2, or that came after such a one
//   pram                  the first three together: what its session did and read from, and what
//                         came before that in other sessions
// With monotonic writes and pram the versions that a session wrote are in its order; where writes
// follow reads, they come after those that it had read. Inside a transaction, a read after an own
// write shows that or a newer version (read-your-writes, pram), and a later read of a key no older
// one than an earlier read (monotonic-reads, pram).
//
// Nothing is said of orders across keys, nor is a transaction seen as a whole: who wants that asks
// for read-atomic or causal. That the first three make pram: Brzeziński, Sobaniec and Wawrzyniak,
// "From Session Causality to Causal Consistency" (PDP 2004).

import type { Findings } from '../elle/findings.ts';
import { int32Column } from '../elle/large-columns.ts';
import type { TransactionKind } from '../elle/micro-ops.ts';
import type { TransactionTable } from '../elle/transactions.ts';
import { type Dependencies, INITIAL, registerDependencies } from './dependencies.ts';
import { explainMissed, explainVersions } from './explain-order.ts';
import type { Knowledge } from './knowledge.ts';
import { type KnownWrites, knownAt, ownWrites, writesReadFrom } from './known-writes.ts';
import { listDependencies } from './list-dependencies.ts';
import { type SessionPlaces, sessionPlaces } from './session-places.ts';
import { VersionOrders } from './version-orders.ts';
import { addWithinTransactions } from './within-transactions.ts';
import { type WriteOf, writeNumbers } from './write-numbers.ts';

export type Guarantee =
  'read-your-writes' | 'monotonic-reads' | 'monotonic-writes' | 'writes-follow-reads' | 'pram';

/** The same as steps from who is known to who knows; without any, a transaction knows itself. */
const KNOWLEDGE: Readonly<Record<Guarantee, Knowledge>> = {
  'read-your-writes': ['', 'S'],
  'monotonic-reads': ['R', 'RS'],
  'monotonic-writes': ['SR'],
  'writes-follow-reads': ['RR', 'RSR'],
  pram: ['', 'S', 'R', 'RS', 'SR', 'SRS'],
};

/**
 * Adds what shows that the guarantee was not kept; without any finding it was. Returns why it could
 * not be decided, if so.
 */
export function checkGuarantee(
  table: TransactionTable,
  kind: TransactionKind,
  guarantee: Guarantee,
  findings: Findings,
): string | undefined {
  // Lists may change between two reads, and show own elements too early behind another's version.
  const dependencies =
    kind === 'rw-register'
      ? registerDependencies(table, findings)
      : listDependencies(table, findings, ['internal', 'future-read']);
  if (findings.kinds().length > 0) return undefined;
  const places = sessionPlaces(dependencies);
  if (places === undefined) return 'a process continued after an indeterminate transaction';
  const readsCount = guarantee === 'monotonic-reads' || guarantee === 'writes-follow-reads';
  const known = readsCount ? writesReadFrom(dependencies, places) : ownWrites(dependencies, places);
  const isOrdered = guarantee === 'monotonic-writes' || guarantee === 'pram';
  const orders = new VersionOrders(dependencies, known, isOrdered);
  const writeOf = writeNumbers(dependencies);
  addReads(guarantee, dependencies, places, known, orders, writeOf);
  if (guarantee === 'writes-follow-reads') addWritesAfterReads(dependencies, places, known, orders);
  if (guarantee === 'read-your-writes' || guarantee === 'pram') {
    addWithinTransactions(dependencies, 'writes', writeOf, orders);
  }
  if (guarantee === 'monotonic-reads' || guarantee === 'pram') {
    addWithinTransactions(dependencies, 'reads', writeOf, orders);
  }
  for (const { key, before, after } of dependencies.versions) {
    orders.add(writeOf(key, before), writeOf(key, after), -1);
  }
  const { missed } = orders;
  if (missed !== undefined) {
    findings.add(guarantee, () =>
      explainMissed(dependencies, missed.writer, missed.read, KNOWLEDGE[guarantee]),
    );
    return undefined;
  }
  const cycle = orders.findCycle();
  if (cycle !== undefined)
    findings.add(guarantee, () => explainVersions(dependencies, cycle, KNOWLEDGE[guarantee]));
  return undefined;
}

/** Holds every read against what its transaction knew of. */
function addReads(
  guarantee: Guarantee,
  dependencies: Dependencies,
  places: SessionPlaces,
  known: KnownWrites,
  orders: VersionOrders,
  writeOf: WriteOf,
): void {
  const { readStart, readKey, readWriter } = dependencies;
  const { sessionCount, session, place, order } = places;
  /** Per session: up to which place its transactions are known; 0 for none of them. */
  const upTo = int32Column(sessionCount);
  const met: number[] = [];
  const learn = (of: number, until: number) => {
    if (until <= upTo[of]!) return;
    if (upTo[of] === 0) met.push(of);
    upTo[of] = until;
  };
  for (const txn of order) {
    if (guarantee !== 'pram' || place[txn] === 1) {
      for (const one of met) upTo[one] = 0;
      met.length = 0;
    }
    const first = readStart[txn]!;
    const end = readStart[txn + 1]!;
    const fromReads = guarantee !== 'read-your-writes' && guarantee !== 'monotonic-reads';
    if (!fromReads || guarantee === 'pram') learn(session[txn]!, place[txn]! - 1);
    for (let read = first; fromReads && read < end; read += 1) {
      const writer = readWriter[read]!;
      if (writer === INITIAL) continue;
      const itself = guarantee === 'writes-follow-reads' ? 0 : 1;
      learn(session[writer]!, place[writer]! - itself);
    }
    for (let read = first; read < end; read += 1) {
      const key = readKey[read]!;
      const shown = writeOf(key, readWriter[read]!);
      for (const one of met) {
        const cell = key * sessionCount + one;
        orders.addKnown(cell, knownAt(known, cell, upTo[one]!), shown, read);
      }
    }
    for (let read = first; guarantee === 'pram' && read < end; read += 1) {
      const writer = readWriter[read]!;
      if (writer !== INITIAL) learn(session[writer]!, place[writer]!);
    }
  }
}

/** What a session writes comes after what it had read, whoever wrote that. */
function addWritesAfterReads(
  { writeStart, writeKey }: Dependencies,
  { sessionCount, session, place, order }: SessionPlaces,
  known: KnownWrites,
  orders: VersionOrders,
): void {
  for (const txn of order) {
    for (let write = writeStart[txn]!; write < writeStart[txn + 1]!; write += 1) {
      const cell = writeKey[write]! * sessionCount + session[txn]!;
      orders.addBeforeWrite(cell, knownAt(known, cell, place[txn]!), write);
    }
  }
}
