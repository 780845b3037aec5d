// The keys that an operation of a standard workload uses.

import { type Json, objectIn } from '../../../base/json.ts';
import type { Op } from '../../../history/types.ts';

export interface Access {
  /** The name of the operation, or of a transaction's step. */
  readonly kind: string;
  /** Null if it concerns all data, as the read of a set does. */
  readonly key: string | null;
}

export function accessesOf({ f, key, value }: Pick<Op, 'f' | 'key' | 'value'>): readonly Access[] {
  if (key !== undefined) return [{ kind: f, key }];
  if (f === 'txn' && Array.isArray(value)) {
    const steps = value as readonly (readonly Json[])[];
    return steps.map((step) => ({ kind: String(step[0]), key: String(step[1]) }));
  }
  const { from, to } = objectIn(value);
  if (from === undefined || to === undefined) return [{ kind: f, key: null }];
  return [from, to].map((account) => ({ kind: f, key: String(account) }));
}

export function overlaps(a: Access, b: Access): boolean {
  return a.key === null || b.key === null || a.key === b.key;
}
