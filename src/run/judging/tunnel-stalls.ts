// Decides whether a stall of the tunnel excuses a failed wait. During a stall, no request reaches the system.

import type { Stall } from '../../runtime/abilities/remote.ts';
import { STALL_NS_MIN } from '../../verdict/untested/network.ts';

const STALLED_SHARE_MAX = 0.25;

/** Why a wait for the system proves nothing, if the tunnel stalled for much of it or at its end. */
export function stallExcuse(stalls: readonly Stall[], wait: Stall): string | undefined {
  const ns = stalls.reduce(
    (sum, { from, to }) => sum + Math.max(0, to - Math.max(from, wait.from)),
    0,
  );
  const isRecent = stalls.some(({ to }) => wait.to - to < STALL_NS_MIN);
  if (!isRecent && ns <= (wait.to - wait.from) * STALLED_SHARE_MAX) return undefined;
  return `the tunnel to the nodes stalled for ${(ns / 1e9).toFixed(1)} s`;
}
