// Waits for the members of a cluster: until a healed one has rejoined, and until new ones vote.

import { sleep } from '../../base/clock.ts';
import { lastEvent } from '../../history/recorded-history.ts';
import { changesState } from '../../history/writes.ts';
import type { NodeId } from '../../node/types.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { statusWait } from '../waits/start-waits.ts';

/** Short compared with the interval of status requests. */
const TICK_MS = 50;

/** The autopilot of Vault, Consul and Nomad promotes a stable server after 10 to 20 s. */
export const PROMOTION_MS = 25_000;

/**
 * Waits until each member reports a role that its group had before the first fault, unlike `joining`
 * or `recovering`. Behind a gateway, no operation shows that. It sends no requests of its own, so a
 * stored plan reproduces a simulation.
 */
export async function awaitRejoin(
  run: PreparedRun,
  live: LiveRun,
  limitMs: number,
  signal: AbortSignal,
): Promise<void> {
  const { monitor, topology } = live;
  const { clock } = live.cluster;
  const end = clock.now() + limitMs * 1e6;
  const endWait = run.waits.begin(statusWait(run, live, 'each member to rejoin'));
  while (topology.roles.hasUnusual(monitor.last) && !signal.aborted) {
    if (clock.now() >= end) {
      // A role that outlasts the limit is a lasting one, and must not delay each later fault.
      topology.roles.accept(monitor.last);
      break;
    }
    await sleep(clock, TICK_MS, signal);
  }
  endWait();
}

/**
 * The first leader, if it was never replaced and still acknowledged writes in the second half of its
 * isolation. By then, a lease would have ended. The times are in nanoseconds.
 */
export function leaderServingAlone(
  { dependencies: { workload } }: PreparedRun,
  { reactions: { leadership }, recording, topology }: LiveRun,
  from: number,
  until: number,
): NodeId | null {
  const { lastElected: leader, failovers } = leadership;
  if (leader === null || failovers !== 0) return null;
  const write = lastEvent(
    recording.recorder.history,
    (op) =>
      op.type === 'ok' &&
      op.time < until &&
      changesState(op, workload.operations) &&
      (op.node === leader || topology.holdsAllData),
  );
  return write && write.time > (from + until) / 2 ? leader : null;
}
