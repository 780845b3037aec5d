// Concurrent histories of correct stores. Each operation takes effect at a random moment between
// its invocation and its completion.

import type { Json } from '../../src/base/json.ts';
import type { Random } from '../../src/base/random.ts';
import type { Op } from '../../src/history/types.ts';

const CLIENTS = 10;
const ACTIVE_KEYS = 5;
/** The result of an operation that had no effect. */
const REFUSED = Symbol('refused');

interface Request {
  readonly f: string;
  readonly key?: string;
  readonly value: Json;
  /** Applies the operation, and returns its result. Undefined repeats `value`. */
  apply(): Json | typeof REFUSED | undefined;
}

export interface Store {
  /** `id` counts the operations from 1. */
  request(id: number, process: number): Request;
  readonly final?: Request;
}

export function concurrentHistory(store: Store, operations: number, random: Random): Op[] {
  const history: Op[] = [];
  const record = (process: number, event: Pick<Op, 'type' | 'f' | 'key' | 'value'>): void => {
    history.push({ index: history.length, time: history.length * 100_000, process, ...event });
  };
  function* perform(process: number, { apply, ...call }: Request): Generator<void> {
    yield record(process, { type: 'invoke', ...call });
    const result = apply();
    yield;
    if (result === REFUSED) record(process, { type: 'fail', ...call });
    else record(process, { type: 'ok', ...call, value: result ?? call.value });
  }
  const running = new Map<number, Generator<void>>();
  for (let begun = 0; begun < operations || running.size > 0;) {
    const process = random.int(CLIENTS);
    if (!running.has(process) && begun < operations) {
      running.set(process, perform(process, store.request(++begun, process)));
    }
    if (running.get(process)?.next().done) running.delete(process);
  }
  if (store.final !== undefined) Array.from(perform(0, store.final));
  return history;
}

/** One of the active keys, which are replaced after about `lifetime` operations each. */
function keyOf(id: number, lifetime: number, random: Random): string {
  return `k${Math.floor((id - 1) / lifetime / ACTIVE_KEYS) * ACTIVE_KEYS + random.int(ACTIVE_KEYS)}`;
}

/** Registers with unique values. By default, five keys last for the whole history. */
export function registers(random: Random, keys: 'one' | 'five' | 'many' = 'five'): Store {
  const state = new Map<string, number>();
  return {
    request(id) {
      const key = keys === 'one' ? 'k' : keyOf(id, keys === 'many' ? 100 : Infinity, random);
      return random.chance(1, 2)
        ? { f: 'read', key, value: null, apply: () => state.get(key) }
        : { f: 'write', key, value: id, apply: () => void state.set(key, id) };
    },
  };
}

/** Jepsen's classic test: one register with five values, which only a search can check. */
export function casRegister(random: Random): Store {
  let state: number | null = null;
  return {
    request() {
      const [kind, from, to] = [random.int(3), random.int(5), random.int(5)];
      const write = (): undefined => {
        state = to;
      };
      if (kind === 0) return { f: 'read', value: null, apply: () => state };
      if (kind === 1) return { f: 'write', value: to, apply: write };
      return { f: 'cas', value: [from, to], apply: () => (state === from ? write() : REFUSED) };
    },
  };
}

/** One set that is read at the end. */
export function finalSet(): Store {
  const state: number[] = [];
  return {
    request: (id) => ({ f: 'add', value: id, apply: () => void state.push(id) }),
    final: { f: 'read', value: null, apply: () => state },
  };
}

/** Short-lived sets that are read concurrently. */
export function sets(random: Random): Store {
  const state = new Map<string, readonly number[]>();
  return {
    request(id) {
      const key = keyOf(id, 100, random);
      const read = (): readonly number[] => state.get(key) ?? [];
      return random.chance(1, 5)
        ? { f: 'read', key, value: null, apply: read }
        : { f: 'add', key, value: id, apply: () => void state.set(key, [...read(), id]) };
    },
  };
}

export function counter(random: Random): Store {
  let total = 0;
  return {
    request() {
      if (random.chance(2, 5)) return { f: 'read', value: null, apply: () => total };
      const value = 1 + random.int(5);
      const apply = (): undefined => {
        total += value;
      };
      return { f: 'add', value, apply };
    },
  };
}

export function bank(random: Random): Store {
  const accounts = [...'abcdefgh'];
  const balances = Object.fromEntries(accounts.map((account) => [account, 10]));
  return {
    request() {
      if (random.chance(1, 4)) return { f: 'read', value: null, apply: () => ({ ...balances }) };
      const [from, to] = random.shuffle(accounts) as [string, string];
      const amount = 1 + random.int(5);
      const apply = (): typeof REFUSED | undefined => {
        if (balances[from]! < amount) return REFUSED;
        balances[from]! -= amount;
        balances[to]! += amount;
        return undefined;
      };
      return { f: 'transfer', value: { from, to, amount, opening: 10 }, apply };
    },
  };
}

export function queue(random: Random): Store {
  const state: number[] = [];
  return {
    request: (id) =>
      random.chance(1, 2)
        ? { f: 'enqueue', value: id, apply: () => void state.push(id) }
        : { f: 'dequeue', value: null, apply: () => state.shift() ?? REFUSED },
  };
}

/** Locks with fencing tokens and without leases. */
export function locks(random: Random): Store {
  const held = new Map<number, { readonly key: string; readonly owner: string }>();
  let token = 0;
  return {
    request(id, process) {
      const own = held.get(process);
      const { key, owner } = own ?? { key: keyOf(id, Infinity, random), owner: `o${id}` };
      if (own !== undefined) {
        return { f: 'release', key, value: { owner }, apply: () => void held.delete(process) };
      }
      const apply = (): Json | typeof REFUSED => {
        if ([...held.values()].some((lock) => lock.key === key)) return REFUSED;
        held.set(process, { key, owner });
        return { owner, token: ++token };
      };
      return { f: 'acquire', key, value: { owner, wait: false }, apply };
    },
  };
}
