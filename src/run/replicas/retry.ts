// Repeats a comparison of nodes until it succeeds, or the recovery limit has passed.

import { sleep } from '../../base/clock.ts';
import type { FaultController } from '../../faults/controller.ts';
import { type Excuse, excuseOf } from '../../verdict/excuse.ts';
import { stallExcuse } from '../judging/tunnel-stalls.ts';
import type { LiveRun } from '../live/live-run.ts';
import { Starvation } from '../recovery/starvation.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { exemptionOf } from '../stages/recover.ts';

/** A healthy follower is about one heartbeat behind. */
const PAUSE_MS = { minimum: 20, maximum: 1_000 };

export interface Overdue {
  /** When the first attempt began. */
  readonly time: number;
  readonly limitMs: number;
  readonly excuse: Excuse | null;
}

/** Null if an attempt succeeded, or the run has ended. The last attempt begins after the limit. */
export async function retryWithinLimit(
  { spec, recoverWithinMs: limitMs }: PreparedRun,
  live: LiveRun,
  faults: FaultController,
  attempt: () => Promise<boolean>,
): Promise<Overdue | null> {
  const { clock, remote } = live.cluster;
  const signal = live.signals.work;
  const time = clock.now();
  const starvation =
    spec.runtime === 'sim' ? null : new Starvation(limitMs, remote?.processorShare);
  for (let pauseMs = PAUSE_MS.minimum; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS.maximum)) {
    const isLast = clock.now() >= time + limitMs * 1e6;
    if (signal.aborted || (await attempt()) || signal.aborted) return null;
    if (isLast) break;
    const pausedAt = clock.now();
    await sleep(clock, pauseMs, signal);
    starvation?.paused(pauseMs, (clock.now() - pausedAt) / 1e6);
  }
  const stall = stallExcuse(remote?.stalls() ?? [], { from: time, to: clock.now() });
  const excuse = excuseOf(starvation?.evidence ?? null, stall ?? exemptionOf(live, faults));
  return { time, limitMs, excuse };
}
