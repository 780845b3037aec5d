// The faults that can be injected at a call.

import type { CallPoint, PointEffect } from '../../../faults/vocabulary/point.ts';
import { CLIENT, type HeldCall } from '../../../runtime/abilities/points.ts';

/** The faults that come after the callee's effect. */
export const ON_REPLY: readonly PointEffect[] = ['lost-reply', 'kill'];

export function effectsOf(call: HeldCall, phase: CallPoint['phase']): readonly PointEffect[] {
  const applies: readonly (readonly [PointEffect, boolean])[] = [
    ['lost-request', true],
    // Without a reply, the connection breaks just after the delivery.
    ['lost-reply', true],
    ['error', call.canFail],
    ['hold', phase === 'action' || phase === 'background'],
    ['kill', call.from !== CLIENT],
  ];
  return applies.flatMap(([effect, isPossible]) => (isPossible ? effect : []));
}
