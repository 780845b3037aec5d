// The faults that can be injected at a call.

import { effectsByKind, type PointEffect } from '../../../faults/vocabulary/point.ts';
import type { FaultSite } from './faults/call-fault.ts';
import { callFault } from './faults/index.ts';

/** The faults that come after the callee's effect. */
export const ON_REPLY: readonly PointEffect[] = effectsByKind.calls.filter(
  (effect) => callFault(effect).at === 'reply',
);

/** See `CallFault.isExtended`. */
export const EXTENDED: readonly PointEffect[] = effectsByKind.calls.filter(
  (effect) => callFault(effect).isExtended,
);

export function effectsOf(site: FaultSite): readonly PointEffect[] {
  const { call, session } = site;
  const isAlone = session.trial.length === 0 || session.table === null;
  // No request is sure to cause another handshake.
  const allowsExtended = isAlone && session.stage === 'main' && call.role !== 'session';
  return effectsByKind.calls.filter((effect) => {
    const fault = callFault(effect);
    return (allowsExtended || !fault.isExtended) && fault.isPossible(site);
  });
}
