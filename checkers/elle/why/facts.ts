// What a few transactions did to each other's keys, ready to be reasoned about: who wrote what, and
// whom each read may have seen. As Parts leaves them: small, and without reads of anybody else.

import type { Json } from '../../../src/base/json.ts';
import type { History } from '../../../src/history/types.ts';
import { microOpsOf, numberOf, type Pair } from './part.ts';

/** In the place of a transaction: the initial state. */
export const INITIAL = -1;

export interface Write {
  readonly key: string;
  readonly value: Json;
  /** Which of its transaction's micro-operations it is. */
  readonly at: number;
}

export interface Read extends Write {
  readonly txn: number;
  /** The transactions that it may have read from, by their places, or INITIAL. */
  readonly sources: readonly number[];
  /** Whoever took effect if this read did: all who appended to the list. */
  readonly shown: readonly number[];
}

/** A read before it is known whom it was from. */
type Seen = Omit<Read, 'sources' | 'shown'>;

export interface Account {
  /** The number of the operation. */
  readonly op: number;
  readonly process: number;
  readonly isOk: boolean;
  /** Numbers of its events; before and after all others where there is none. */
  readonly began: number;
  readonly ended: number;
  /** The last write of each key; of lists the last append. */
  readonly writes: ReadonlyMap<string, Write>;
}

/** One transaction is known to have written a key before another, by what a third one read. */
export interface SeenOrder {
  readonly key: string;
  readonly before: number;
  readonly after: number;
  readonly reader: number;
}

export interface Facts {
  readonly isList: boolean;
  readonly accounts: readonly Account[];
  readonly reads: readonly Read[];
  readonly seen: readonly SeenOrder[];
}

/** `part` holds what is known of the pairs, each of them once. */
export function factsOf(part: History, pairs: readonly Pair[], initial: Json): Facts {
  const byIndex = new Map(part.map((op) => [op.index, op]));
  const own = pairs
    .map(({ invocation, completion }) => ({
      invocation,
      completion: completion && byIndex.get(completion.index),
    }))
    .filter((pair) => pair.completion?.type !== 'fail');
  const accounts = own.map(accountOf);
  const isList = own.some((pair) => microOpsOf(pair).some(([name]) => name === 'append'));
  const reads: Read[] = [];
  const seen: SeenOrder[] = [];
  own.forEach((pair, txn) => {
    microOpsOf(pair).forEach(([name, keyed, value], at) => {
      if (name !== 'r') return;
      if (!accounts[txn]!.isOk && (!isList || value === null)) return;
      const read = { txn, key: JSON.stringify(keyed), value, at };
      if (!isList) {
        const sources = registerSources(read, accounts, own[txn]!, initial);
        if (sources.length > 0) reads.push({ ...read, sources, shown: [] });
        return;
      }
      const shown = appendersOf(read, own);
      if (shown === undefined) return;
      seen.push(...ordersIn(read, shown, accounts));
      const last = shown.at(-1) ?? INITIAL;
      // Who saw the own append last has seen no other's state, but still who came before.
      reads.push({ ...read, sources: last === txn ? [] : [last], shown });
    });
  });
  return { isList, accounts, reads, seen };
}

function accountOf(pair: Pair): Account {
  const { invocation, completion } = pair;
  const isOk = completion?.type === 'ok';
  const writes = new Map<string, Write>();
  microOpsOf(pair).forEach(([name, keyed, value], at) => {
    const key = JSON.stringify(keyed);
    if (name !== 'r') writes.set(key, { key, value, at });
  });
  return {
    op: numberOf(pair),
    process: (invocation ?? completion)!.process as number,
    isOk,
    began: invocation?.index ?? Number.NEGATIVE_INFINITY,
    ended: isOk ? completion.index : Number.POSITIVE_INFINITY,
    writes,
  };
}

/** A read of what its own transaction wrote is no evidence of any other. */
function registerSources(
  { txn, key, value, at }: Seen,
  accounts: readonly Account[],
  own: Pair,
  initial: Json,
): number[] {
  const text = JSON.stringify(value);
  const isOwn = microOpsOf(own)
    .slice(0, at)
    .some(
      ([name, keyed, written]) =>
        name !== 'r' && JSON.stringify(keyed) === key && JSON.stringify(written) === text,
    );
  if (isOwn) return [];
  const writers = accounts.flatMap(({ writes }, writer) => {
    const write = writes.get(key);
    return writer !== txn && write && JSON.stringify(write.value) === text ? [writer] : [];
  });
  return value === null || value === initial ? [INITIAL, ...writers] : writers;
}

/** Who appended the elements of a list, in order; undefined where that is not certain. */
function appendersOf({ key, value }: Seen, pairs: readonly Pair[]): readonly number[] | undefined {
  const order: number[] = [];
  for (const each of (value ?? []) as readonly Json[]) {
    const element = JSON.stringify(each);
    const appenders = [...pairs.keys()].filter((txn) =>
      microOpsOf(pairs[txn]!).some(
        ([name, keyed, appended]) =>
          name !== 'r' && JSON.stringify(keyed) === key && JSON.stringify(appended) === element,
      ),
    );
    if (appenders.length !== 1) return undefined;
    if (order.at(-1) !== appenders[0]) order.push(appenders[0]!);
  }
  return order;
}

/** Elements are in the order of their appends, and whatever is missing came afterwards. */
function ordersIn(
  { txn: reader, key }: Seen,
  shown: readonly number[],
  accounts: readonly Account[],
): readonly SeenOrder[] {
  const last = shown.at(-1);
  if (last === undefined) return [];
  const missing = [...accounts.keys()].filter(
    (txn) => accounts[txn]!.writes.has(key) && !shown.includes(txn),
  );
  return [
    ...shown.slice(1).map((after, i) => ({ key, before: shown[i]!, after, reader })),
    ...missing.map((after) => ({ key, before: last, after, reader })),
  ];
}
