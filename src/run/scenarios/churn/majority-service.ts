// Waits until the nodes beside a faulty minority serve, and records it if they do not.

import {
  judgeLiveness,
  LIVENESS_BOUND_MS,
  type LivenessAttempt,
} from '../../../../checkers/liveness.ts';
import { OVER } from '../../../base/clock.ts';
import type { StepFault } from '../../../faults/vocabulary/scenario.ts';
import { eventsBetween } from '../../../history/recorded-history.ts';
import type { Op } from '../../../history/types.ts';
import type { NodeId } from '../../../node/types.ts';
import { stalledMajority, uncheckedShard } from '../../../verdict/untested/churn.ts';
import { warn } from '../../judging/warnings.ts';
import { sufficient } from '../../liveness-phase.ts';
import { coreOf } from '../../parts.ts';
import type { StepParts } from '../step-parts.ts';
import { ShardService } from './shard-service.ts';

type Broken = LivenessAttempt['broken'];

const BREAKAGES: Readonly<Partial<Record<StepFault, Broken[string]>>> = {
  pause: 'paused',
  isolate: 'cut off',
  'cut-inbound': 'deaf',
  'cut-outbound': 'mute',
};

/**
 * A refused key is a violation only once each node has had a request for it, because any may lead its
 * shard. With a dozen nodes, that can take several times the usual wait.
 */
const TURNS_MAX = 4;

/**
 * - `stalled`: the run has a warning, or an attempt in which the liveness checker finds a violation.
 * - `unproven`: promised operations did not succeed, but the history does not prove a violation.
 */
type Outcome = 'served' | 'stalled' | 'unproven' | 'not-tested';

/** Resolves to whether the cluster has served within the limit. */
type Wait = (limitMs: number, signal: AbortSignal) => Promise<boolean>;

/** `patienceMs` limits the wait if the config does not promise progress. */
export async function awaitMajority(
  parts: StepParts,
  patienceMs: number,
  signal: AbortSignal,
): Promise<Outcome> {
  const { run, live, faults, waits, timing, controller } = parts;
  // One of the nodes that had to serve has exited, which the checks of recovery report.
  const isOver = (): boolean => signal.aborted || waits.isFutile();
  // A pod that waits for a faulty one makes the faulty nodes more than a minority.
  if (faults.blocked !== undefined) return 'not-tested';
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
    if (await servesWrite(parts, patienceMs, signal)) return 'served';
    if (isOver() || !faults.hasQuorum) return 'not-tested';
    warn(run, stalledMajority({ core, broken }, patienceMs));
    return 'stalled';
  }
  // The operations in progress, and the syncs of a healed stall, must end first.
  const from = clock.now() + (live.clients.timeoutMs + faults.slowMs) * 1e6;
  // Some of these nodes have just been started.
  const boundMs = Math.max(LIVENESS_BOUND_MS, timing.provenWithinMs + run.recoverWithinMs);
  const { recorder } = live.recording;
  const start = recorder.history.length;
  const serves = watchService(parts, core, faulty);
  for (let turn = 1; turn <= TURNS_MAX; turn++) {
    if (await serves(Math.max(0, from - clock.now()) / 1e6 + boundMs, signal)) return 'served';
    if (isOver() || !(await isPromised())) return 'not-tested';
    const attempt = { core, broken, from, until: clock.now() };
    const kind = live.topology.found?.kind;
    const result = judgeLiveness(recorder.history, attempt, run.work.required, kind);
    if (result?.verdict === 'invalid') {
      run.liveness = attempt;
      return 'stalled';
    }
    if (result === null || !live.topology.hasShards) break;
  }
  const isScripted = run.spec.script !== null;
  // Reads may be rare, and the script of a shrunk run may have only reads, only writes or neither.
  const isServed = servedEachKind(
    eventsBetween(recorder.history, start),
    run.work.required,
    faulty,
  );
  if (isServed && (isScripted || !live.topology.hasShards)) return 'served';
  return isScripted ? 'not-tested' : 'unproven';
}

/** Whether the healthy nodes have had required operations, and have served one of each of those kinds. */
function servedEachKind(
  events: Iterable<Op>,
  required: readonly string[],
  faulty: readonly NodeId[],
): boolean {
  const results = [...events].filter(
    ({ type, f, node = '' }) => type !== 'invoke' && required.includes(f) && !faulty.includes(node),
  );
  const served = new Set(results.flatMap(({ type, f }) => (type === 'ok' ? f : [])));
  return served.size > 0 && results.every(({ f }) => served.has(f));
}

/** Requires a read and, with shards, a write to each key, so that other writes cannot hide a stall. */
function watchService(parts: StepParts, core: readonly NodeId[], faulty: readonly NodeId[]): Wait {
  const { run, live, waits } = parts;
  const writes: Wait = live.topology.hasShards
    ? watchShards(parts, core, faulty)
    : (limitMs, signal) => servesWrite(parts, limitMs, signal);
  return async (limitMs, signal) => {
    const served = await Promise.all([
      writes(limitMs, signal),
      !run.work.required.includes('read') || waits.reads(1, limitMs, signal),
    ]);
    return served.every(Boolean);
  };
}

function watchShards(parts: StepParts, core: readonly NodeId[], faulty: readonly NodeId[]): Wait {
  const { run, live, waits, scope } = parts;
  const { clientNodes } = live.clients.renewal;
  const members = scope.nodes.filter((node) => core.includes(node));
  const shards = new ShardService({
    operations: run.dependencies.workload.operations,
    healthy: core,
    faulty,
    // The map may not know the shards that only writes have shown.
    shards: Math.max(2, live.topology.map.groups.length),
    tested: members.some((node) => clientNodes.includes(node)) ? members : [],
    isUsualError: (node, error) => live.nodes?.isHealthyError(node, error) === true,
  });
  const { recorder } = live.recording;
  let next = recorder.history.length;
  const holds = (): boolean => {
    for (const op of recorder.history.slice(next)) {
      next++;
      shards.op(op);
    }
    return shards.hasEnoughWrites && shards.isServed;
  };
  return async (limitMs, signal) => {
    // At a low rate, a whole wait may have too few writes to know the keys.
    const isServed = (await waits.until(holds, limitMs, signal)) || shards.isServed;
    if (isServed && shards.doubt !== null) warn(run, uncheckedShard(shards.doubt));
    return isServed;
  };
}

/** A write on any node counts, as it does for the liveness checker. */
function servesWrite(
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
