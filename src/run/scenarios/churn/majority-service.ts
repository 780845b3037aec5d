// Waits until the nodes beside a faulty minority serve, and records it if they do not.

import {
  judgeLiveness,
  LIVENESS_BOUND_MS,
  type LivenessAttempt,
} from '../../../../checkers/liveness.ts';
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
 * - `stalled`: the run has a warning, or an attempt in which the liveness checker finds a violation.
 * - `unproven`: a promised write did not succeed, but the clients sent too few to show a violation.
 */
type Outcome = 'served' | 'stalled' | 'unproven' | 'not-tested';

/** `patienceMs` limits the wait if the config does not promise progress. */
export async function awaitMajority(
  parts: StepParts,
  patienceMs: number,
  signal: AbortSignal,
): Promise<Outcome> {
  const { run, live, faults, timing, controller } = parts;
  const { system } = run.dependencies;
  const { clock } = live.cluster;
  const faulty = faults.active.flatMap(({ nodes }) => nodes);
  const core = faults.available.filter(
    (node) => controller.undamaged().includes(node) && !faulty.includes(node),
  );
  // The config may send all clients to the faulty nodes.
  if (!live.clients.renewal.clientNodes.some((node) => core.includes(node))) return 'not-tested';
  const isPromised = async (): Promise<boolean> =>
    (await sufficient(coreOf(system, run.spec), live))(core);
  const broken: Broken = Object.fromEntries(
    faults.active.flatMap(({ name, nodes }) =>
      nodes.map((node) => [node, BREAKAGES[name] ?? 'down']),
    ),
  );
  if (!(await isPromised())) {
    // A system that states its requirement for progress has said that these nodes are too few.
    if (system.progressCore !== undefined || timing.expectation.kind === 'none')
      return 'not-tested';
    if (await serves(parts, patienceMs, signal)) return 'served';
    if (signal.aborted || !faults.hasQuorum) return 'not-tested';
    warn(run, stalledMajority({ core, broken }, patienceMs));
    return 'stalled';
  }
  // The operations in progress, and the syncs of a healed stall, must end first.
  const from = clock.now() + (live.clients.timeoutMs + faults.slowMs) * 1e6;
  // Some of these nodes have just been started.
  const boundMs = Math.max(LIVENESS_BOUND_MS, timing.provenWithinMs + run.recoverWithinMs);
  if (await serves(parts, (from - clock.now()) / 1e6 + boundMs, signal)) return 'served';
  if (signal.aborted || !(await isPromised())) return 'not-tested';
  const attempt = { core, broken, from, until: clock.now() };
  const { history } = live.recording.recorder;
  const result = judgeLiveness(history, attempt, run.work.required, live.topology.found?.kind);
  // The script of a shrunk run may have ended.
  if (result?.verdict !== 'invalid') return run.spec.script === null ? 'unproven' : 'not-tested';
  run.liveness = attempt;
  return 'stalled';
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
