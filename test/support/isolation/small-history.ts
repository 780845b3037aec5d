// A small history of transactions as the oracle reads it: nothing is shared with the checkers but
// the form in which histories are recorded.

import type { Json } from '../../../src/base/json.ts';
import type { History, Op, OpType } from '../../../src/history/types.ts';

/** Registers are written, lists are appended to. */
export type ObjectKind = 'rw-register' | 'list-append';

/**
 * What a transaction did to one key. A value is a text with one character for each value that was
 * written: a register holds the last one, a list all of them, and '' is the initial state.
 */
export interface Operation {
  readonly writes: boolean;
  readonly key: number;
  readonly value: string;
}

export interface Transaction {
  readonly outcome: 'ok' | 'info' | 'fail';
  readonly process: number;
  /** Positions of its events; `completed` is Infinity where no event says how it ended. */
  readonly invoked: number;
  readonly completed: number;
  /** Without the reads that are no evidence: those whose result nobody recorded. */
  readonly operations: readonly Operation[];
}

export interface SmallHistory {
  readonly kind: ObjectKind;
  readonly keys: number;
  readonly transactions: readonly Transaction[];
}

type MicroOp = readonly [string, Json, Json];

/** Reads a recorded history, in which every process has one operation outstanding. */
export function smallHistory(history: History, kind: ObjectKind): SmallHistory {
  const keys = new Map<string, number>();
  const values = new Map<string, string>();
  const numberOf = (key: Json) => {
    const name = JSON.stringify(key);
    if (!keys.has(name)) keys.set(name, keys.size);
    return keys.get(name)!;
  };
  const characterOf = (value: Json) => {
    const name = JSON.stringify(value);
    if (!values.has(name)) values.set(name, String.fromCharCode(48 + values.size));
    return values.get(name)!;
  };
  const operationsOf = (type: OpType, value: Json | undefined) =>
    (value as readonly MicroOp[]).flatMap(([f, key, result]): Operation[] => {
      if (f !== 'r') return [{ writes: true, key: numberOf(key), value: characterOf(result) }];
      // What an indeterminate transaction read from registers is what it asked for.
      if (type !== 'ok' && (kind === 'rw-register' || result === null)) return [];
      const seen = result === null ? [] : kind === 'rw-register' ? [result] : (result as Json[]);
      return [{ writes: false, key: numberOf(key), value: seen.map(characterOf).join('') }];
    });
  const transactions: Transaction[] = [];
  const outstanding = new Map<Op['process'], { op: Op; position: number }>();
  const end = (type: Transaction['outcome'], ended: Op | undefined, completed: number, of: Op) => {
    const invocation = outstanding.get(of.process)!;
    outstanding.delete(of.process);
    const operations = operationsOf(type, ended?.value ?? invocation.op.value);
    const process = of.process as number;
    transactions.push({
      outcome: type,
      process,
      invoked: invocation.position,
      completed,
      operations,
    });
  };
  history.forEach((op, position) => {
    if (op.type === 'invoke') outstanding.set(op.process, { op, position });
    else end(op.type, op, position, op);
  });
  for (const { op } of [...outstanding.values()]) end('info', undefined, Infinity, op);
  return { kind, keys: keys.size, transactions };
}
