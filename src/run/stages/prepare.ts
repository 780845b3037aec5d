// The first stage of a run: makes the fault plan and the workload, and refuses a plan that the
// runtime cannot carry out. Nothing is started or written yet.

import type { CheckResult } from '../../../checkers/checker.ts';
import type { LivenessAttempt } from '../../../checkers/liveness.ts';
import { pointOf, scenarioOf } from '../../../nemeses/index.ts';
import type { ProbedRun } from '../../../workloads/probes.ts';
import type { WorkloadRun } from '../../../workloads/workload.ts';
import { createRealClock, hostTimestamp } from '../../base/clock.ts';
import { createRandom, type Random, randomSeed } from '../../base/random.ts';
import { checkCapabilities } from '../../faults/capabilities.ts';
import { sparesFor, versionsFor } from '../../faults/plan/changes.ts';
import { endOf } from '../../faults/plan/closing.ts';
import { makePlan } from '../../faults/plan/make-plan.ts';
import type { NodeId } from '../../node/types.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import type { Fact } from '../../results/facts.ts';
import type { Crash, Doubt, NodeFinalReads, RunResults, RunWarning } from '../../results/run.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import type { Capabilities, NodeFiles } from '../../runtime/types.ts';
import type { LiveAdvice } from '../../system/advice.ts';
import type { Claim } from '../../system/claims.ts';
import { nodeNames } from '../../system/node-names.ts';
import { uncheckedGuarantees } from '../../verdict/untested/guarantees.ts';
import { AssertionWatch } from '../assertions/watch.ts';
import { createWork } from '../clients/create-work.ts';
import { runDefaults } from '../defaults.ts';
import type { RunDependencies } from '../dependencies.ts';
import { type InvariantWatch, watchInvariants } from '../invariants/watch.ts';
import { guaranteeFacts } from '../judging/guarantee.ts';
import { onlineCheckers } from '../judging/violation-watch.ts';
import { type WarnedRun, warn } from '../judging/warnings.ts';
import { PhaseLog } from '../live/phase-log.ts';
import { RoleLines } from '../live/role-lines.ts';
import { ServiceUse } from '../live/service-use.ts';
import { PanicWatch } from '../panics/watch.ts';
import { type PointRun, pointRunOf } from '../points/point-run.ts';
import { type ScenarioRun, scenarioRunOf } from '../scenarios/scenario-run.ts';
import { memoryNotice } from '../soak/memory-need.ts';
import type { StoredTest } from '../stored/stored-run.ts';
import { ResumedCommits } from '../summaries/resumed-commits.ts';
import type { RunSpec } from '../types.ts';
import { WaitReports } from '../waits/wait-reports.ts';
import { type PlanWithoutHttp, planWithoutHttp } from './plan-without-http.ts';

/** The state that all later stages share. */
export interface PreparedRun {
  /** The rehearsal fills in a derived rate and timeout, and the main phase a derived time limit. */
  spec: RunSpec;
  /** The contents of `test.json`, once that is written. */
  stored?: StoredTest;
  readonly dependencies: RunDependencies;
  readonly runId: string;
  /** See `WorkloadOptions.nonce`. */
  readonly nonce: number | undefined;
  readonly random: Random;
  readonly capabilities: Capabilities;
  /** After the main phase, it has the times that its conditions resolved to. */
  plan: FaultPlan;
  readonly withoutHttp: PlanWithoutHttp | null;
  readonly points: PointRun | null;
  readonly scenarios: ScenarioRun | null;
  /** Set after the rehearsal. */
  inapplicableNemeses: readonly string[];
  /** The nodes that the plan may add, and the versions that it may start. */
  readonly spares: readonly NodeId[];
  readonly versions: readonly string[];
  readonly work: ProbedRun;
  readonly invariants: InvariantWatch;
  readonly assertions: AssertionWatch;
  /** Null for a bundled system. */
  readonly panics: PanicWatch | null;
  readonly resumedCommits: ResumedCommits;
  readonly roleLines: RoleLines;
  readonly phases: PhaseLog;
  readonly waits: WaitReports;
  /** Null unless the run has faults and `likeMaelstrom`. */
  readonly serviceUse: ServiceUse | null;
  /** Reasons for an `unknown` verdict; each stage adds its own. */
  readonly doubts: Doubt[];
  readonly warnings: RunWarning[];
  /** The claims and facts about failovers. The others are listed when the run has ended. */
  readonly claims: Claim[];
  readonly facts: Fact[];
  /** The files that nodes modified outside their volumes, and that may not be data. */
  readonly closedFiles: NodeFiles[];
  /** Set if the cluster was not ready after healing. */
  isUnready: boolean;
  /** Set by the liveness phase. */
  liveness: LivenessAttempt | null;
  /** Set after healing, if nodes had to restart after a storage fault. */
  restart: CheckResult | null;
  /** How long the system may take to recover. A user's system sets it after its start. */
  recoverWithinMs: number;
  /** Why the system need not recover from this run's faults; set after healing. */
  exemption: string | null;
  /** The evidence that the host was starved while a node failed its final reads. */
  overload: string | null;
  /** Both are set when the cluster has stopped. */
  recovery: CheckResult | null;
  crashes: readonly Crash[];
  /** Set after the main phase. */
  omittedNemeses: readonly string[];
  /** These are set after the final phase, if reads went to each node. */
  nodeReads?: CheckResult | null;
  finalReads?: Record<NodeId, NodeFinalReads>;
  nodeReadsNs?: number;
  advice?: readonly LiveAdvice[];
  /** The last status of each node; set after the final phase. */
  statuses: RunResults['nodes'];
}

export async function prepareRun(
  requested: RunSpec,
  dependencies: RunDependencies,
): Promise<PreparedRun> {
  // A replay generates and scales the plan again.
  const { lateStartMs = 0, ...original } = requested;
  const { baseTimeLimitMs: timeLimitMs = requested.timeLimitMs - lateStartMs } = requested;
  const isScaled = requested.plan === null && timeLimitMs !== requested.timeLimitMs;
  const spec = isScaled ? { ...original, timeLimitMs } : requested;
  const { runtime, workload, nemeses, system, observer, intensity = null } = dependencies;
  const random = dependencies.random ?? createRandom(spec.seed);
  const invariants = watchInvariants(spec, system);
  const runId = `${spec.system}-${hostTimestamp().replace(/[^0-9]/g, '')}-${randomSeed()}`;
  const capabilities = await runtime.capabilities(nodeKindOf(system, spec));
  const parts = { nodes: nodeNames(spec), nemeses, system, intensity };
  const plan = makePlan(spec, parts);
  const withoutHttp = planWithoutHttp(spec, parts, capabilities);
  const possible = [...plan, ...(withoutHttp?.plan ?? []), ...(dependencies.reserve ?? [])];
  checkCapabilities(possible, capabilities, runtime.name);
  const nonce = spec.runtime === 'attach' ? randomSeed() : undefined;
  const work = createWork(workload, spec, random, nonce);
  const warnings: RunWarning[] = uncheckedGuarantees(guaranteeFacts(spec, system));
  warnAboutCheckers(spec, work, { dependencies, warnings });
  // The stored plan must fit the stored limit, also if the run ends before its main phase.
  const plannedMs = Math.max(spec.timeLimitMs, Math.ceil(endOf(possible) / 1_000) * 1_000);
  return {
    spec: spec.coversFaults && spec.plan === null ? { ...spec, timeLimitMs: plannedMs } : spec,
    dependencies,
    runId,
    nonce,
    random,
    capabilities,
    plan,
    withoutHttp,
    points: pointRunOf(spec, dependencies, plan),
    scenarios: scenarioRunOf(possible, dependencies),
    inapplicableNemeses: [],
    spares: sparesFor(possible, system, nodeNames(spec)),
    versions: versionsFor(possible, system),
    work,
    invariants,
    assertions: new AssertionWatch(spec.invariants !== false),
    panics: system.recovery === undefined ? null : new PanicWatch(system.recovery),
    resumedCommits: new ResumedCommits(),
    roleLines: new RoleLines(system.rolePatterns),
    phases: new PhaseLog(observer),
    waits: new WaitReports(observer, spec.runtime === 'sim' ? null : createRealClock()),
    serviceUse: spec.likeMaelstrom && plan.length > 0 ? new ServiceUse(nodeNames(spec)) : null,
    doubts: [],
    warnings,
    claims: [],
    facts: [],
    closedFiles: [],
    isUnready: false,
    liveness: null,
    restart: null,
    recoverWithinMs: runDefaults.recoverWithinMs,
    exemption: null,
    overload: null,
    recovery: null,
    crashes: [],
    omittedNemeses: [],
    statuses: {},
  };
}

function warnAboutCheckers(spec: RunSpec, { checkers }: WorkloadRun, run: WarnedRun): void {
  const { directory, observer } = run.dependencies;
  // A run with points or scenarios ends with its last fault, long before its time limit.
  const endsEarly =
    spec.exploration ?? spec.plan?.some((each) => pointOf(each) ?? scenarioOf(each));
  const notice = directory === null || endsEarly ? null : memoryNotice(spec, checkers);
  // This forecast depends on the machine, and says nothing about a finished run.
  if (notice !== null) observer.warning?.(notice);
  if (spec.stopOnViolation && onlineCheckers(checkers).length === 0) {
    const text = '--stop-on-violation has no effect: this model is checked only at the end';
    warn(run, { code: 'option-ignored', text });
  }
}
