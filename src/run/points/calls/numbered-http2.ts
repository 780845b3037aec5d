// Supports the plans of versions that did not decode HTTP/2, and named its traffic `exchange N`.

import type { CallName } from '../../../faults/vocabulary/point.ts';
import type { HeldCall } from '../../../runtime/abilities/points.ts';

const EXCHANGE = /^exchange( \d+)?$/;

/** Control frames also counted as exchanges, so such a plan can show a bug, but not its absence. */
export const UNCERTAIN_NUMBER =
  'the plan names an HTTP/2 call by its position, which may now be another call; run `ordeal sweep` for a new plan';

/** Returns the call as an opaque one if the plan numbers the calls on its link, and otherwise null. */
export function asNumbered(call: HeldCall, planned: readonly CallName[]): HeldCall | null {
  if (call.protocol !== 'http2') return null;
  const onLink = planned.filter(({ from, to }) => from === call.from && to === call.to);
  return onLink.length > 0 && onLink.every(({ name }) => EXCHANGE.test(name))
    ? { ...call, protocol: 'opaque', name: 'exchange', shape: '', role: 'write' }
    : null;
}
