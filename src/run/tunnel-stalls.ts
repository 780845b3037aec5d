// What stalls of the tunnel mean for a verdict. During a stall, no request reaches the system.

import { count } from '../base/text.ts';
import type { FaultRecord } from '../faults/fault-record.ts';
import type { Doubt } from '../results/run.ts';
import type { Stall } from '../runtime/abilities/remote.ts';

/** Shorter delays are common on a busy machine. */
const STALL_NS_MIN = 1e9;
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

/** `checksProgress`: whether a checker would blame the system for operations that time out. */
export function assessStalls(
  all: readonly Stall[],
  faults: readonly Pick<FaultRecord, 'injectedAt'>[],
  checksProgress: boolean,
): { readonly warning: string | null; readonly doubts: readonly Doubt[] } {
  const stalls = all.filter(({ from, to }) => to - from >= STALL_NS_MIN);
  if (stalls.length === 0) return { warning: null, doubts: [] };
  const seconds = stalls.reduce((sum, { from, to }) => sum + to - from, 0) / 1e9;
  const missed = faults.filter(({ injectedAt }) =>
    stalls.some(({ from, to }) => from <= injectedAt && injectedAt <= to),
  ).length;
  const during =
    missed === 0 ? '' : `, at the start of ${missed} of ${count(faults.length, 'fault')}`;
  const text = `the tunnel to the nodes stalled for ${seconds.toFixed(1)} s${during}; check the connection to the engine, and its load`;
  const isInconclusive = checksProgress || (missed > 0 && 2 * missed >= faults.length);
  return isInconclusive
    ? { warning: null, doubts: [{ code: 'tunnel-stalled', text }] }
    : { warning: text, doubts: [] };
}
