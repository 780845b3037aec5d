// Deals with a cluster that does not become ready. If its services run, the error gets the state of
// the network. A sweep can abandon the start to try another cluster.

import {
  hintOf,
  messageOf,
  NodeError,
  StartExitError,
  StuckStartError,
} from '../../base/errors.ts';
import type { LiveRun } from '../live/live-run.ts';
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
  const limitMs = mayAbandon(run) ? run.dependencies.observer.abandonStartAfterMs?.() : undefined;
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

/** Returns a `StuckStartError` if `cause` is an exit after which a sweep tries another cluster. */
export function abandonAfterExit(run: PreparedRun, cause: unknown): unknown {
  if (!(cause instanceof StartExitError) || !mayAbandon(run)) return cause;
  const { dependencies, points, panics, assertions } = run;
  if (!dependencies.observer.abandonsStartAtExit?.() || points?.session.injections.length)
    return cause;
  // A new cluster must not hide a panic or a failed assertion.
  const checks = [panics?.result(), assertions.addTo(null)];
  if (checks.some((check) => check?.verdict === 'invalid')) return cause;
  return new StuckStartError({ message: cause.message, cause });
}

/** A config's `startWithin` is a guarantee, so no other cluster can replace one that misses it. */
function mayAbandon({ dependencies: { system } }: PreparedRun): boolean {
  return system.explainStart !== undefined && system.recovery?.startWithinMs === undefined;
}
