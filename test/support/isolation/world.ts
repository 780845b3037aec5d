// What may have happened: which transactions took effect, and what must come before what.

import type { Operation, SmallHistory, Transaction } from './small-history.ts';

/**
 * The order that a model keeps besides what transactions saw: none, that of each process, or real
 * time.
 */
export type Sessions = 'none' | 'process' | 'realtime';

/** A transaction that took effect. */
export interface Member {
  readonly bit: number;
  /** Whether a client was told that it took effect. */
  readonly isOk: boolean;
  readonly operations: readonly Operation[];
  /** The members that must come before it, as a set of bits. */
  readonly before: number;
  /** Keys that it writes, as a set of bits. */
  readonly written: number;
}

/** One choice of transactions that took effect. */
export interface World {
  readonly isList: boolean;
  readonly keys: number;
  readonly members: readonly Member[];
  readonly failed: readonly Operation[];
}

/** Every choice of indeterminate transactions that took effect, fewest first. */
export function choicesOf(history: SmallHistory): readonly (readonly Transaction[])[] {
  const certain = history.transactions.filter(({ outcome }) => outcome === 'ok');
  const possible = history.transactions.filter(({ outcome }) => outcome === 'info');
  const choices = Array.from({ length: 1 << possible.length }, (_, chosen) => [
    ...certain,
    ...possible.filter((_each, i) => chosen & (1 << i)),
  ]);
  return choices.sort((a, b) => a.length - b.length);
}

export function worldOf(
  history: SmallHistory,
  chosen: readonly Transaction[],
  sessions: Sessions,
): World {
  const precedes = (a: Transaction, b: Transaction): boolean => {
    if (sessions === 'none' || a.outcome !== 'ok' || a.completed > b.invoked) return false;
    return sessions === 'realtime' || a.process === b.process;
  };
  return {
    isList: history.kind === 'list-append',
    keys: history.keys,
    members: chosen.map((txn, i) => ({
      bit: 1 << i,
      isOk: txn.outcome === 'ok',
      operations: txn.operations,
      before: bits(chosen, (other) => precedes(other, txn)),
      written: txn.operations.reduce((set, op) => (op.writes ? set | (1 << op.key) : set), 0),
    })),
    failed: history.transactions.flatMap((txn) =>
      chosen.includes(txn) ? [] : txn.operations.filter(({ writes }) => writes),
    ),
  };
}

function bits<T>(list: readonly T[], holds: (each: T) => boolean): number {
  return list.reduce((set, each, i) => (holds(each) ? set | (1 << i) : set), 0);
}

/** What a key holds after a write. */
export function written(world: World, state: string, { value }: Operation): string {
  return world.isList ? state + value : value;
}
