// The models with sessions taken literally, on histories small enough to try every order. Shares
// nothing with the checkers.

import type { History } from '../../../../src/history/types.ts';

type Mop = readonly ['r' | 'w', string, number | null];

interface Read {
  readonly key: string;
  /** Index of the transaction that was read from; -1 for the initial state. */
  readonly from: number;
  /** Transactions read from earlier in the same transaction. */
  readonly earlier: readonly number[];
  readonly afterOwnWrite: boolean;
}

interface Txn {
  readonly session: number;
  readonly reads: readonly Read[];
  readonly writes: ReadonlySet<string>;
  /** Whose version of a key it read, and whose when it read the key for the next time. */
  readonly successions: readonly {
    readonly key: string;
    readonly from: number;
    readonly to: number;
  }[];
}

/** Whether a is related to b: relation[a][b]. */
export type Relation = readonly (readonly boolean[])[];

export interface World {
  readonly txns: readonly Txn[];
  /** The order of each session. */
  readonly session: Relation;
  readonly readBy: Relation;
}

/** Null where a read shows what no model with sessions allows. */
export function worldOf(history: History): World | null {
  const done = history.filter(({ type }) => type !== 'invoke' && type !== 'fail');
  const mopsOf = (op: { readonly value?: unknown }) => op.value as readonly Mop[];
  const writerOf = (key: string, value: number): number =>
    done.findIndex((op) => mopsOf(op).some(([f, k, v]) => f === 'w' && k === key && v === value));
  const isLast = (writer: number, key: string, value: number) =>
    mopsOf(done[writer]!).findLast(([f, k]) => f === 'w' && k === key)![2] === value;
  let isSane = true;
  const all = done.map((op, self): Txn => {
    const reads: Read[] = [];
    const seen = new Map<string, number>();
    const successions: { key: string; from: number; to: number }[] = [];
    const own = new Map<string, number>();
    for (const [f, key, value] of mopsOf(op)) {
      if (f === 'w') {
        own.set(key, value!);
        continue;
      }
      if (op.type !== 'ok') continue;
      const from = value === null ? -1 : writerOf(key, value);
      if (value !== null && from < 0) isSane = false;
      else if (from === self) {
        if (own.get(key) !== value) isSane = false;
      } else if (value !== null && !isLast(from, key, value)) isSane = false;
      if (from !== self) {
        const earlier = reads.map((read) => read.from);
        reads.push({ key, from, earlier, afterOwnWrite: own.has(key) });
      }
      const last = seen.get(key);
      if (last !== undefined) successions.push({ key, from: last, to: from });
      seen.set(key, from);
    }
    return { session: op.process as number, reads, writes: new Set(own.keys()), successions };
  });
  if (!isSane) return null;
  // An indeterminate transaction that nobody read from need not have happened.
  const counts = all.map(
    (_, txn) =>
      done[txn]!.type === 'ok' || all.some(({ reads }) => reads.some((r) => r.from === txn)),
  );
  const txns = all.map((txn, i) => (counts[i] ? txn : { ...txn, writes: new Set<string>() }));
  const isOk = (txn: number) => done[txn]!.type === 'ok';
  return {
    txns,
    session: relation(
      txns.length,
      (a, b) => a < b && counts[b]! && isOk(a) && txns[a]!.session === txns[b]!.session,
    ),
    readBy: relation(
      txns.length,
      (a, b) => a !== b && txns[b]!.reads.some(({ from }) => from === a),
    ),
  };
}

function relation(count: number, holds: (a: number, b: number) => boolean): Relation {
  const all = Array.from({ length: count }, (_, i) => i);
  return all.map((a) => all.map((b) => holds(a, b)));
}

/** a first, then b. */
export function chained(first: Relation, second: Relation): Relation {
  return relation(first.length, (a, c) => first[a]!.some((is, b) => is && second[b]![c]!));
}

export function either(...relations: readonly Relation[]): Relation {
  return relation(relations[0]!.length, (a, b) => relations.some((one) => one[a]![b]!));
}

function closure(step: Relation): Relation {
  let result = step;
  for (const _ of step) result = either(result, chained(result, step));
  return result;
}

function* orders(items: readonly number[]): Generator<readonly number[]> {
  if (items.length === 0) yield [];
  for (const first of items) {
    for (const rest of orders(items.filter((item) => item !== first))) yield [first, ...rest];
  }
}

/** Biswas and Enea (2019): a total order in which the transactions commit. */
export function hasCommitOrder(
  { txns, session, readBy }: World,
  model: 'read-committed' | 'read-atomic' | 'causal',
): boolean {
  if (txns.some(({ reads }) => reads.some(({ afterOwnWrite }) => afterOwnWrite))) return false;
  const step = either(session, readBy);
  const known = model === 'causal' ? closure(step) : step;
  const all = txns.map((_, i) => i);
  for (const order of orders(all)) {
    const at = (txn: number) => order.indexOf(txn);
    if (all.some((a) => all.some((b) => step[a]![b]! && at(a) > at(b)))) continue;
    const holds = txns.every(({ reads }, t3) =>
      reads.every(({ key, from: t1, earlier }) =>
        txns.every(({ writes }, t2) => {
          if (t2 === t1 || t2 === t3 || !writes.has(key)) return true;
          const knows = model === 'read-committed' ? earlier.includes(t2) : known[t2]![t3]!;
          return !knows || at(t2) < at(t1);
        }),
      ),
    );
    if (holds) return true;
  }
  return false;
}

export type Guarantee =
  'read-your-writes' | 'monotonic-reads' | 'monotonic-writes' | 'writes-follow-reads' | 'pram';

/** Terry et al. (1994): an order of the versions of each key in which nobody goes back. */
export function keeps({ txns, session, readBy }: World, guarantee: Guarantee): boolean {
  const readsBefore = chained(readBy, session);
  const writesBefore = chained(session, readBy);
  const known = {
    'read-your-writes': session,
    'monotonic-reads': readsBefore,
    'monotonic-writes': writesBefore,
    'writes-follow-reads': either(chained(readBy, readBy), chained(readsBefore, readBy)),
    pram: either(session, readsBefore, writesBefore, chained(writesBefore, session)),
  }[guarantee];
  const inOrder = {
    'read-your-writes': undefined,
    'monotonic-reads': undefined,
    'monotonic-writes': session,
    'writes-follow-reads': either(readBy, readsBefore),
    pram: session,
  }[guarantee];
  const ownWrites = guarantee === 'read-your-writes' || guarantee === 'pram';
  const ownReads = guarantee === 'monotonic-reads' || guarantee === 'pram';
  return ['x', 'y'].every((key) => {
    const writers = txns.flatMap(({ writes }, txn) => (writes.has(key) ? [txn] : []));
    return [...orders(writers)].some((order) => {
      // The initial state is at -1.
      const at = (txn: number) => order.indexOf(txn);
      if (inOrder && writers.some((a) => writers.some((b) => inOrder[a]![b]! && at(a) >= at(b)))) {
        return false;
      }
      return txns.every(({ reads, successions }, reader) => {
        const shown = reads.filter((read) => read.key === key);
        const isFresh = shown.every(({ from, afterOwnWrite }) => {
          if (ownWrites && afterOwnWrite && at(from) < at(reader)) return false;
          return writers.every((writer) => !known[writer]![reader]! || at(writer) <= at(from));
        });
        const mayGoBack = !ownReads;
        return (
          isFresh &&
          (mayGoBack || successions.every((one) => one.key !== key || at(one.from) <= at(one.to)))
        );
      });
    });
  });
}
