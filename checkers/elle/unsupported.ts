// Operations that Elle checks and these checkers do not. Skipping one could hide an anomaly or
// invent one, so the result is `unknown`.

import type { Json } from '../../src/base/json.ts';
import { isObject } from '../../src/history/op-shape.ts';
import type { Op } from '../../src/history/types.ts';

/** The micro-operations that only elle.closed-predicate has. */
const PREDICATE_MICRO_OPS: ReadonlyMap<Json | undefined, string> = new Map([
  ['rp', 'a predicate read (rp)'],
  ['insert', 'an insert'],
  ['delete', 'a delete'],
]);
const MICRO_OPS: readonly (Json | undefined)[] = ['r', 'w', 'append'];
const CLOSED_PREDICATE = "Elle's closed-predicate histories are not supported";

/** Why a history with this event cannot be checked, if so. */
export function whyUnsupported({ f, index, process, value = null }: Op): string | undefined {
  if (typeof process !== 'number') return undefined;
  if (f === 'init' && isObject(value) && Object.keys(value).length > 0) {
    return (
      `operation ${index} is an init, which sets initial values; ${CLOSED_PREDICATE}. ` +
      'Record it as a txn of writes, or remove it and use --initial'
    );
  }
  if (!Array.isArray(value)) return undefined;
  for (const mop of value) {
    if (!Array.isArray(mop)) continue;
    const what = PREDICATE_MICRO_OPS.get(mop[0]);
    if (what !== undefined) return `operation ${index} contains ${what}; ${CLOSED_PREDICATE}`;
    if (f !== 'txn' && MICRO_OPS.includes(mop[0])) {
      return `operation ${index} is a transaction with the function ${f}; rename it to txn`;
    }
  }
  return undefined;
}

export function isPredicateMicroOp(name: Json | undefined): boolean {
  return PREDICATE_MICRO_OPS.has(name);
}
