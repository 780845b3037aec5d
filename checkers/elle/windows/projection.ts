// The projection of a list-append history onto some keys: every transaction on these keys, without
// its other micro-operations. An order that explains a history also explains its projections, so
// an anomaly in a projection is an anomaly in the history.

import type { Json } from '../../../src/base/json.ts';
import type { History, Op } from '../../../src/history/types.ts';
import type { Operation } from '../../operations.ts';
import { historyOf } from '../../windows/key-index.ts';
import { NeedsWholeHistory } from '../../windows/windowed-check.ts';
import { whyUnsupported } from '../unsupported.ts';

export type MicroOp = readonly [name: Json, key: string | number, value?: Json];

/** Empty for other operations. Throws `NeedsWholeHistory` if a key cannot be determined. */
export function microOpsOf(op: Op): readonly MicroOp[] {
  const { f, value, index } = op;
  if (f !== 'txn') {
    const reason = whyUnsupported(op);
    if (reason === undefined) return [];
    throw new NeedsWholeHistory(reason);
  }
  if (Array.isArray(value) && value.every(hasPlainKey)) return value;
  throw new NeedsWholeHistory(`event ${index} is not a transaction on string or number keys`);
}

function hasPlainKey(mop: Json): boolean {
  return Array.isArray(mop) && (typeof mop[1] === 'string' || typeof mop[1] === 'number');
}

/** The keys 1 and "1" share a name, which only puts them into the same windows. */
export function keysOf(op: Op): readonly string[] {
  const keys: string[] = [];
  for (const mop of microOpsOf(op)) {
    const key = `${mop[1]}`;
    if (!keys.includes(key)) keys.push(key);
  }
  return keys;
}

/** Throws `NeedsWholeHistory` unless the completion only fills in the reads of a committed call. */
export function checkCompletion({ began, ended }: Operation): void {
  const requested = microOpsOf(began);
  const completed = ended === null || isBare(ended) ? requested : microOpsOf(ended);
  const isFilledIn = ([name, key, value = null]: MicroOp, at: number): boolean => {
    const request = requested[at] as MicroOp;
    if (name !== request[0] || key !== request[1]) return false;
    if (name === 'r') return value === null || (ended !== null && ended.type !== 'info');
    return typeof value !== 'object' && value === request[2];
  };
  if (completed.length === requested.length && completed.every(isFilledIn)) return;
  throw new NeedsWholeHistory(
    `#${began.index} appends no plain value, or its result differs from its request`,
  );
}

export function project(operations: Iterable<Operation>, keys: ReadonlySet<string>): History {
  const isKept = (mop: MicroOp): boolean => keys.has(`${mop[1]}`);
  return historyOf(operations).map((op) => {
    const mops = isBare(op) ? [] : microOpsOf(op);
    return mops.every(isKept) ? op : { ...op, value: mops.filter(isKept) as Json };
  });
}

/** An unsuccessful completion need not repeat the request. */
function isBare({ type, value = null }: Op): boolean {
  return value === null && (type === 'fail' || type === 'info');
}
