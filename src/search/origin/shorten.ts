// Ends a failing run soon after its violation, so that its branches take less time.

import { isInside } from '../../run/findings/signature.ts';
import type { RunSpec } from '../../run/types.ts';
import { endingAt } from '../shrink/time-passes.ts';
import type { Failure } from './futures.ts';

/**
 * `endMs` counts from the start of the main phase. A run that ends early may fail for a different
 * reason, so it is used only if it `keepsViolation`.
 */
export async function shorten(
  { spec, signature }: Failure,
  endMs: number,
  keepsViolation: (spec: RunSpec) => Promise<boolean>,
): Promise<RunSpec> {
  const whole = { ...spec, invariants: isInside(signature) };
  const limitMs = Math.max(1, Math.min(spec.timeLimitMs, Math.ceil(endMs)));
  const short = endingAt({ ...whole, liveness: 'none' }, limitMs);
  if (await keepsViolation(short)) return short;
  const isCheaper = !whole.invariants && spec.invariants !== false;
  return isCheaper && (await keepsViolation(whole)) ? whole : spec;
}
