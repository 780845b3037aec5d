// The time during which a client certainly held a permit of a semaphore.

import type { Json } from '../src/base/json.ts';
import type { Op } from '../src/history/types.ts';
import { type Grant, mayEndNs } from './lock-grants.ts';

/** From `from` to `until` (nanoseconds) the owner certainly held a permit. */
export interface PermitHold {
  readonly grant: Grant;
  readonly key: string;
  readonly owner: string;
  readonly permits: number;
  readonly from: number;
  readonly until: number;
  /** The event that told the owner. */
  readonly told: Op;
}

export function permitHoldOf(grant: Grant): readonly PermitHold[] {
  const { key, owner, asked, told, release } = grant;
  if (told?.completion == null) return [];
  const { permits } = asked.invoke.value as { readonly permits?: Json };
  const released = release?.from ?? Number.POSITIVE_INFINITY;
  const wasHeld = release?.completion?.type === 'ok';
  const until = wasHeld ? released : Math.min(released, mayEndNs(grant));
  if (until <= told.until) return [];
  const size = typeof permits === 'number' ? permits : 1;
  return [{ grant, key, owner, permits: size, from: told.until, until, told: told.completion }];
}
