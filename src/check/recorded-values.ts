// Converts the results that Jepsen and Maelstrom record into those that the checkers expect.

import type { Checker } from '../../checkers/checker.ts';
import type { Json } from '../base/json.ts';
import { isObject } from '../history/op-shape.ts';
import { isUpdate, type ResultContract } from '../history/replies.ts';
import type { History, Op } from '../history/types.ts';

const CONVERSIONS: ReadonlyMap<string, (op: Op) => Op> = new Map([
  ['bank', withNumberedAccounts],
  ['echo', withEchoOnly],
  ['set', withEmptySet],
  ['set-full', withEmptySet],
  ['g-set', withEmptySet],
  ['broadcast', withEmptySet],
  ['total-queue', withEmptyQueue],
]);

/** The checker, for a history of this workload that another tool may have recorded. */
export function forRecordedValues(workload: string, checker: Checker): Checker {
  const convert = CONVERSIONS.get(workload);
  if (convert === undefined) return checker;
  return { ...checker, check: (history, budget) => checker.check(history.map(convert), budget) };
}

/** Gives each update the value of its request, as a run does, in place of a status or an id. */
export function withoutReceipts(operations: ResultContract, checker: Checker): Checker {
  const convert = (history: History): History => {
    const requests = new Map<Op['process'], Json | undefined>();
    return history.map((op) => {
      if (op.type === 'invoke') requests.set(op.process, op.value);
      const value = requests.get(op.process) ?? null;
      const isKept = value === null || value === op.value || isFilledIn(value, op.value);
      return isKept || !isUpdate(operations[op.f] ?? {}) ? op : { ...op, value };
    });
  };
  return { ...checker, check: (history, budget) => checker.check(convert(history), budget) };
}

/** Whether a result has all parts of its request, which the client may have completed. */
function isFilledIn(request: Json, result: Json = null): boolean {
  if (typeof request !== 'object' || typeof result !== 'object' || result === null) return false;
  return Object.keys(request ?? {}).every((part) => part in result);
}

/** Null means that the queue was empty, and is not an element. */
function withEmptyQueue(op: Op): Op {
  const isEmpty =
    op.type === 'ok' && (op.f === 'dequeue' || op.f === 'drain') && (op.value ?? null) === null;
  return isEmpty ? { ...op, f: 'drain', value: [] } : op;
}

/** Older Jepsen tests record the balances as a vector, indexed by account. */
function withNumberedAccounts(op: Op): Op {
  const { f, type, value } = op;
  if (f !== 'read' || type !== 'ok' || !Array.isArray(value)) return op;
  if (!value.some((balance) => typeof balance === 'number')) return op;
  return { ...op, value: Object.fromEntries(value.entries()) };
}

/** Maelstrom records the whole body of the reply. */
function withEchoOnly(op: Op): Op {
  const { f, type, value = null } = op;
  if (f !== 'echo' || type !== 'ok' || !isObject(value) || value['type'] !== 'echo_ok') return op;
  return { ...op, value: value['echo'] ?? null };
}

/** In Clojure `nil` is an empty collection, and Go encodes an empty slice as `null`. */
function withEmptySet(op: Op): Op {
  return op.f === 'read' && op.type === 'ok' && op.value === null ? { ...op, value: [] } : op;
}
