// Waits until the nodes beside a faulty minority serve, and records it if they do not.

import { LIVENESS_BOUND_MS, type LivenessAttempt } from '../../../../checkers/liveness.ts';
import { OVER } from '../../../base/clock.ts';
import type { StepFault } from '../../../faults/vocabulary/scenario.ts';
import { stalledMajority } from '../../../verdict/untested/churn.ts';
import { sufficient } from '../../liveness-phase.ts';
import { coreOf } from '../../parts.ts';
import { warn } from '../../warnings.ts';
import type { StepParts } from '../step-parts.ts';

type Broken = LivenessAttempt['broken'];

const BREAKAGES: Readonly<Partial<Record<StepFault, Broken[string]>>> = {
  pause: 'paused',
  isolate: 'cut off',
  'cut-inbound': 'deaf',
  'cut-outbound': 'mute',
};

/**
 * Resolves to whether a write succeeded. If the config promises that, the liveness checker gets the
 * failed attempt. Otherwise the run gets a warning.
 */
export async function awaitMajority(parts: StepParts, signal: AbortSignal): Promise<boolean> {
  const { run, live, faults, timing, controller } = parts;
  const { clock } = live.cluster;
  const core = faults.available.filter((node) => controller.undamaged().includes(node));
  const isPromised = async (): Promise<boolean> =>
    faults.active.every(({ nodes }) => nodes.every((node) => !core.includes(node))) &&
    (await sufficient(coreOf(run.dependencies.system, run.spec), live))(core);
  const broken: Broken = Object.fromEntries(
    faults.active.flatMap(({ name, nodes }) =>
      nodes.map((node) => [node, BREAKAGES[name] ?? 'down']),
    ),
  );
  if (!(await isPromised())) {
    if (await serves(parts, timing.patienceMs, signal)) return true;
    if (!signal.aborted && faults.hasQuorum && timing.expectation.kind !== 'none')
      warn(run, stalledMajority({ core, broken }, timing.patienceMs));
    return false;
  }
  // The operations in progress, and the syncs of a healed stall, must end first.
  const from = clock.now() + (live.clients.timeoutMs + faults.slowMs) * 1e6;
  // Some of these nodes have just been started.
  const boundMs = Math.max(LIVENESS_BOUND_MS, timing.provenWithinMs + run.recoverWithinMs);
  if (await serves(parts, (from - clock.now()) / 1e6 + boundMs, signal)) return true;
  if (!signal.aborted && (await isPromised()))
    run.liveness = { core, broken, from, until: clock.now() };
  return false;
}

/** A write on any node counts, as it does for the liveness checker. */
function serves(
  { live, waits }: StepParts,
  limitMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  const end = new AbortController();
  let isServed = false;
  live.reactions.watchWrites(() => {
    isServed = true;
  }, end.signal);
  return waits.until(() => isServed, limitMs, signal).finally(() => end.abort(OVER));
}
