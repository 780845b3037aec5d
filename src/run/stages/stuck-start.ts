// Deals with a cluster whose services run, but do not become ready. The error gets the state of the
// network, and a sweep can end the wait early to try another cluster.

import { hintOf, messageOf, NodeError, StuckStartError } from '../../base/errors.ts';
import type { LiveRun } from '../live-run.ts';
import type { PreparedRun } from './prepare.ts';

/** `wait` must end when its signal aborts. It resolves to whether the cluster is ready. */
export async function watchStart(
  run: PreparedRun,
  { cluster, signals, exits }: LiveRun,
  wait: (abandoned: AbortSignal) => Promise<boolean>,
): Promise<boolean> {
  const session = run.points?.session;
  const hasFaults = (): boolean => (session?.injections.length ?? 0) > 0;
  const abandoned = new AbortController();
  const abandon = (): void => {
    // After a fault, a slow start may be a violation, so it gets its full time.
    if (hasFaults()) return;
    if (session) session.isArmed = false;
    abandoned.abort();
  };
  const limitMs = abandonLimitMs(run);
  const timer = limitMs === undefined ? undefined : cluster.clock.setTimer(limitMs, abandon);
  try {
    const isReady = await wait(abandoned.signal).finally(() => timer?.cancel());
    if (!isReady || !abandoned.signal.aborted) return isReady;
    throw new NodeError({ message: `${run.spec.system} became ready too late` });
  } catch (cause) {
    const isStuck = abandoned.signal.aborted || cause instanceof NodeError;
    if (!isStuck || hasFaults() || signals.run.aborted || exits.fatal !== null) throw cause;
    const network = (await cluster.links?.diagnose?.().catch((error) => [messageOf(error)])) ?? [];
    const hint = hintOf(cause);
    const parts = {
      message: [messageOf(cause), ...network].join('; '),
      ...(hint && { hint }),
      cause,
    };
    if (abandoned.signal.aborted) throw new StuckStartError(parts);
    throw network.length === 0 ? cause : new NodeError(parts);
  }
}

/** A config's `startWithin` is a guarantee, so no other cluster can replace one that misses it. */
function abandonLimitMs({ dependencies: { system, observer } }: PreparedRun): number | undefined {
  const mayAbandon =
    system.explainStart !== undefined && system.recovery?.startWithinMs === undefined;
  return mayAbandon ? observer.abandonStartAfterMs?.() : undefined;
}
