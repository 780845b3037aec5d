// The reads and writes of a store that fencing tokens protect. fencing.ts defines their ranks.

import type { Json, JsonObject } from '../src/base/json.ts';
import type { History, Op } from '../src/history/types.ts';
import type { Anomaly } from './checker.ts';
import type { OpNames } from './op-names.ts';

/** A read, or a write that took effect. */
export interface Access {
  readonly isWrite: boolean;
  readonly token: number;
  /** Which of its token's writes: the index of its invocation. */
  readonly turn: number;
  readonly from: number;
  readonly until: number;
  readonly op: Op;
}

export interface Store {
  readonly accesses: Access[];
  readonly strange: Anomaly[];
}

interface Write {
  readonly token: number;
  readonly invoke: Op;
  completion: Op | null;
  wasRead: boolean;
}

export function readStore(
  history: History,
  nameOf: OpNames,
): {
  readonly byKey: ReadonlyMap<string, Store>;
  readonly problem: string | null;
} {
  const writes = new Map<string, Map<string, Write>>();
  const reads: { readonly invoke: Op; readonly completion: Op }[] = [];
  const open = new Map<Op['process'], Op>();
  for (const op of history) {
    if (op.process === 'nemesis' || (op.f !== 'write' && op.f !== 'read')) continue;
    if (op.type === 'invoke') {
      open.set(op.process, op);
      if (op.f === 'read') continue;
      const { token, value } = fields(op.value);
      const ofKey = writes.get(op.key ?? '') ?? new Map<string, Write>();
      const name = JSON.stringify(value ?? null);
      if (typeof token !== 'number' || ofKey.has(name)) {
        const reason = `operation ${op.index}: a write must have a token and a unique value`;
        return { byKey: new Map(), problem: reason };
      }
      writes.set(
        op.key ?? '',
        ofKey.set(name, { token, invoke: op, completion: null, wasRead: false }),
      );
      continue;
    }
    const invoke = open.get(op.process);
    open.delete(op.process);
    if (invoke === undefined) continue;
    if (op.f === 'read' && op.type === 'ok') reads.push({ invoke, completion: op });
    const write = writes
      .get(op.key ?? '')
      ?.get(JSON.stringify(fields(invoke.value)['value'] ?? null));
    if (op.f === 'write' && write !== undefined && op.type !== 'info') write.completion = op;
  }
  return { byKey: byKeyOf(writes, reads, nameOf), problem: null };
}

function byKeyOf(
  writes: ReadonlyMap<string, ReadonlyMap<string, Write>>,
  reads: readonly { readonly invoke: Op; readonly completion: Op }[],
  nameOf: OpNames,
): ReadonlyMap<string, Store> {
  const byKey = new Map<string, Store>();
  const storeOf = (key: string): Store => {
    const store = byKey.get(key) ?? { accesses: [], strange: [] };
    byKey.set(key, store);
    return store;
  };
  for (const { invoke, completion } of reads) {
    const key = invoke.key ?? '';
    const { accesses, strange } = storeOf(key);
    const span = { isWrite: false, from: invoke.time, until: completion.time, op: completion };
    if ((completion.value ?? null) === null) {
      accesses.push({ ...span, token: Number.NEGATIVE_INFINITY, turn: -1 });
      continue;
    }
    const { token, value } = fields(completion.value);
    const write = writes.get(key)?.get(JSON.stringify(value ?? null));
    if (write === undefined || write.token !== token || write.completion?.type === 'fail') {
      strange.push({
        kind: 'unwritten-value',
        key,
        summary: `${nameOf(completion.index)} read ${JSON.stringify(completion.value)} from ${key}, which was never written there.`,
        ops: [completion.index],
      });
      continue;
    }
    write.wasRead = true;
    accesses.push({ ...span, token: write.token, turn: write.invoke.index });
  }
  for (const [key, ofKey] of writes) {
    for (const { token, invoke, completion, wasRead } of ofKey.values()) {
      if (completion?.type !== 'ok' && !wasRead) continue;
      const until = completion?.type === 'ok' ? completion.time : Number.POSITIVE_INFINITY;
      const op = completion ?? invoke;
      storeOf(key).accesses.push({
        isWrite: true,
        token,
        turn: invoke.index,
        from: invoke.time,
        until,
        op,
      });
    }
  }
  return byKey;
}

/** The turns of the writes that may have taken effect after one of a higher rank. */
export function overtakenWrites(ordered: readonly Access[]): ReadonlySet<number> {
  const turns = new Set<number>();
  let earliest = Infinity;
  for (const { turn, from, until } of ordered.filter(({ isWrite }) => isWrite).reverse()) {
    if (until > earliest) turns.add(turn);
    earliest = Math.min(earliest, from);
  }
  return turns;
}

export function byRank(a: Access, b: Access): number {
  return order(a.token, b.token) || a.turn - b.turn || Number(b.isWrite) - Number(a.isWrite);
}

function order(a: number, b: number): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

function fields(value: Json | undefined): JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as JsonObject)
    : {};
}
