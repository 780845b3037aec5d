// The last step from a request to a spec: adds a user-supplied or regular fault plan, and refuses
// what the runtime or the workload cannot do.

import type { Checker } from '../../checkers/checker.ts';
import { workloads } from '../../workloads/index.ts';
import type { Workload } from '../../workloads/workload.ts';
import { UsageError } from '../base/errors.ts';
import { createRandom } from '../base/random.ts';
import { checkCapabilities } from '../faults/capabilities.ts';
import { arrangeChanges } from '../faults/plan/changes.ts';
import { regularPlan } from '../faults/plan/regular-plan.ts';
import { forcesFailover } from '../faults/plan/rehearsal.ts';
import { nodeKindOf } from '../registry/node-kind.ts';
import { onlineCheckers } from '../run/judging/violation-watch.ts';
import type { FaultPlan } from '../runtime/faults.ts';
import type { Runtime } from '../runtime/types.ts';
import { nodeNames } from '../system/node-names.ts';
import type { Chosen } from './choose-parts.ts';
import { makeSpec, type PlannedRun } from './make-spec.ts';
import { readPlan } from './plan-file.ts';
import { refuseImpossibleClaims } from './refuse-claims.ts';

/**
 * `seed` is used if the request has none. `firstFaultAtMs` delays the faults of a fixed interval.
 * Rejects if the runtime cannot execute the plan.
 */
export async function planRun(
  chosen: Chosen,
  runtime: Pick<Runtime, 'name' | 'capabilities'>,
  seed: number,
  firstFaultAtMs?: number,
): Promise<PlannedRun> {
  const { request, system, workload } = chosen;
  if (request.stopOnViolation === true) refuseWithoutOnline(workload);
  if (request.metricsPort !== undefined && request.metrics === false) {
    throw new UsageError({
      message: '--metrics-port cannot be used with --metrics off',
    });
  }
  const capabilities = await runtime.capabilities(nodeKindOf(system, chosen));
  const planned = makeSpec(chosen, { runtime: runtime.name, capabilities, seed });
  const fixed = fixedPlan(chosen, planned, firstFaultAtMs);
  const { baseTimeLimitMs, profile } = planned.spec;
  const isWhole = fixed === null && baseTimeLimitMs !== undefined && profile === null;
  if (isWhole && request.seeds === undefined && forcesFailover(planned.nemeses))
    refuseImpossibleClaims(chosen, planned.spec);
  if (fixed === null) return planned;
  checkCapabilities(fixed.plan, capabilities, runtime.name, fixed.source);
  return { ...planned, spec: { ...planned.spec, plan: fixed.plan } };
}

/** Null if the run generates its plan from the seed. `source` names the plan in errors. */
function fixedPlan(
  { request, system, finding }: Chosen,
  { spec, nemeses }: PlannedRun,
  firstAtMs: number | undefined,
): { readonly plan: FaultPlan; readonly source: string | null } | null {
  if (request.plan !== undefined) {
    const source = typeof request.plan === 'string' ? request.plan : '--plan';
    return { plan: readPlan(request.plan, { ...spec, system }), source };
  }
  if (spec.plan !== null) return { plan: spec.plan, source: `recipe ${finding?.name}` };
  if (request.nemesisIntervalMs === undefined) return null;
  const plan = regularPlan({
    random: createRandom(spec.seed).fork('nemesis'),
    nodes: nodeNames(spec),
    stubs: system.stubs ?? [],
    nemeses,
    timeLimitMs: spec.timeLimitMs,
    intervalMs: request.nemesisIntervalMs,
    firstAtMs,
    ...(system.disks === undefined ? {} : { tolerance: system.disks }),
  });
  const random = createRandom(spec.seed).fork('changes');
  const options = { system, nodes: nodeNames(spec), random, mayStretch: false };
  return { plan: arrangeChanges(plan, options), source: null };
}

function refuseWithoutOnline(workload: Workload): void {
  if (onlineCheckers(checkersOf(workload)).length > 0) return;
  const able = workloads.filter((each) => onlineCheckers(checkersOf(each)).length > 0);
  throw new UsageError({
    message: `--stop-on-violation: workload ${workload.name} cannot be checked during the run`,
    hint: `supported workloads: ${able.map(({ name }) => name).join(', ')}`,
  });
}

function checkersOf(workload: Workload): readonly Checker[] {
  const random = createRandom(0);
  const least = { concurrency: 1, keys: 1, operationsPerKeyMax: 1, systemOptions: {} };
  return workload.create({ random, ...least }).checkers;
}
