// Converts the results that Jepsen and Maelstrom record into those that the checkers expect.

import type { Checker } from '../../checkers/checker.ts';
import { isObject } from '../history/op-shape.ts';
import type { Op } from '../history/types.ts';

const CONVERSIONS: ReadonlyMap<string, (op: Op) => Op> = new Map([
  ['bank', withNumberedAccounts],
  ['echo', withEchoOnly],
  ['set', withEmptySet],
  ['set-full', withEmptySet],
  ['g-set', withEmptySet],
  ['broadcast', withEmptySet],
]);

/** The checker, for a history of this workload that another tool may have recorded. */
export function forRecordedValues(workload: string, checker: Checker): Checker {
  const convert = CONVERSIONS.get(workload);
  if (convert === undefined) return checker;
  return { ...checker, check: (history, budget) => checker.check(history.map(convert), budget) };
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
