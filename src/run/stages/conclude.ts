// The last stage of a run: checks the history, and assembles and stores the results.

import { AVAILABILITY } from '../../../checkers/availability.ts';
import type { CheckBudget } from '../../../checkers/checker.ts';
import { NODE_READS } from '../../../checkers/node-reads.ts';
import { RECOVERY } from '../../../checkers/recovery.ts';
import { REPLICAS } from '../../../checkers/replicas.ts';
import { hostMonotonicMs } from '../../base/clock.ts';
import { HookError, InputError, messageOf, NodeError } from '../../base/errors.ts';
import { redactRecord } from '../../base/secrets/redact-json.ts';
import { count } from '../../base/text.ts';
import { causesOf } from '../../causes/causes.ts';
import { replyNodesOf } from '../../causes/reply-nodes.ts';
import { isAboutCluster } from '../../causes/table.ts';
import { brokenAssumptions } from '../../faults/assumptions.ts';
import { failoverMsOf } from '../../faults/plan/opening.ts';
import { isInMemory } from '../../history/recorded-history.ts';
import type { RunResults, ServiceResults } from '../../results/run.ts';
import { INSIDE } from '../../system/invariant.ts';
import { audit } from '../../verdict/audit.ts';
import { InterruptedRunError } from '../interruption.ts';
import { concludeHistory, type JudgedRun, type Measurements, untallied } from '../judging/judge.ts';
import { DEFAULT_CHECK_MEMORY_BYTES, DEFAULT_CHECK_TIME_MS } from '../judging/run-checkers.ts';
import { unavailableFaultWarnings } from '../judging/unavailable-faults.ts';
import { countOperations } from '../judging/verdict.ts';
import { withWarnings } from '../judging/warnings.ts';
import type { LiveRun } from '../live/live-run.ts';
import { describeStatuses } from '../live/recording.ts';
import { diagnoseRun } from '../node-findings/diagnose-run.ts';
import { recordsOf } from '../stored/run-records.ts';
import { linkAttempts } from '../summaries/attempt-results.ts';
import { dataRemedyOf } from '../summaries/outside-data.ts';
import { reachedBy } from '../summaries/reached.ts';
import { serviceResults } from '../summaries/service-results.ts';
import { trafficResults } from '../summaries/traffic.ts';
import type { RunOutcome } from '../types.ts';
import { faultLimits } from './fault-limits.ts';
import type { PreparedRun } from './prepare.ts';
import { claimsOfRun, factsOfRun } from './record-facts.ts';
import { storeResults } from './store.ts';

const BUDGET: CheckBudget = {
  timeMsMax: DEFAULT_CHECK_TIME_MS,
  memoryBytesMax: DEFAULT_CHECK_MEMORY_BYTES,
  now: hostMonotonicMs,
};
/** After Ctrl-C the user is waiting. `ordeal check` completes a check that takes longer. */
const INTERRUPTED_BUDGET: CheckBudget = { ...BUDGET, timeMsMax: 3_000 };

/** A refused login is enough to violate these checkers. */
const PROGRESS_CHECKERS = [AVAILABILITY, RECOVERY, 'liveness'];

/** If the user interrupted the run, stores its results and throws an `InterruptedRunError`. */
export async function concludeRun(run: PreparedRun, live: LiveRun): Promise<RunOutcome> {
  const { phases, dependencies } = run;
  const { history } = live.recording.recorder;
  if (dependencies.signal.aborted) {
    throw new InterruptedRunError(await concludeInterruptedRun(run, live), history.length);
  }
  phases.enter('check', count(history.length, 'event'));
  const results = await concludeHistory(history, judgedRun(run, live), BUDGET);
  const { clientError, refusal } = live.failures;
  const isExplained =
    refusal !== null &&
    Object.entries(results.checkers).every(
      ([name, { verdict }]) => verdict !== 'invalid' || PROGRESS_CHECKERS.includes(name),
    );
  // A checker may object to the empty history of a client that never worked.
  const hasViolation = results.verdict === 'invalid' && results.operations.ok > 0 && !isExplained;
  if (clientError !== null && !hasViolation) throw clientError;
  const explained = withCauses(run, live, results);
  phases.enter('check', 'done');
  return finish(run, { ...explained, durationsMs: phases.durationsMs });
}

async function concludeInterruptedRun(run: PreparedRun, live: LiveRun): Promise<RunOutcome> {
  const { history } = live.recording.recorder;
  const isLong = !isInMemory(history);
  const advice = isLong ? '; use `ordeal check` to check its long history' : '';
  run.doubts.push({ code: 'interrupted', text: `the run was interrupted${advice}` });
  const judged = judgedRun(run, live);
  // Stored first, so that failed assertions survive if the process is killed during the check.
  const unchecked = finish(run, await concludeHistory(history, judged, null));
  if (isLong || run.dependencies.directory === null) return unchecked;
  const results = await concludeHistory(history, judged, INTERRUPTED_BUDGET);
  return finish(run, withCauses(run, live, results));
}

/** Without results, `ordeal check` would take such a run for a killed one, and check its history. */
export async function storeIfVoid(run: PreparedRun, live: LiveRun): Promise<void> {
  if (run.dependencies.directory === null || !run.doubts.some(({ voidsRun }) => voidsRun)) return;
  const { history } = live.recording.recorder;
  finish(run, await concludeHistory(history, { ...judgedRun(run, live), live: {} }, null));
}

/** The outcome of a run that ended before it had a history. Its doubts say why. */
export async function concludeUnstartedRun(run: PreparedRun): Promise<RunOutcome> {
  return finish(run, withCauses(run, null, await concludeHistory([], judgedRun(run, null), null)));
}

/** A cluster that does not become ready has an error instead of results, so the error gets the causes. */
export function addStartCauses(run: PreparedRun, live: LiveRun, error: unknown): void {
  // Other mistakes in a config end a start at once, before the peers have had time to connect.
  const isLate =
    error instanceof HookError || (error instanceof InputError && live.failures.hasServed);
  if (!(error instanceof NodeError || isLate)) return;
  if (live.recording.recorder.history.length > 0 || live.exits.fatal !== null) return;
  // After a fault, a failed start has results.
  if (run.points?.session.records.length) return;
  const services = servicesOf(run, live);
  const { causes = [] } = withCauses(run, null, {
    ...measurementsOf(run, null),
    ...(services && { services }),
    ...{ verdict: 'unknown', checkers: {}, operations: countOperations([]) },
    doubts: [{ code: 'no-recovery', text: error.message }],
    nodes: describeStatuses(live.monitor.last),
  });
  // A log line alone would distract from a mistake in the config.
  const isTelling = causes.some(({ kind }) => error instanceof NodeError || isAboutCluster(kind));
  if (isTelling) error.message += `; cause: ${causes.map(({ text }) => text).join(' ')}`;
}

function withCauses(run: PreparedRun, live: LiveRun | null, results: RunResults): RunResults {
  const { directory, workload, system, observer, secrets } = run.dependencies;
  if (directory === null || results.verdict === 'valid') return results;
  const history = live?.recording.recorder.history ?? [];
  const records = recordsOf(
    directory,
    history,
    { operations: workload.operations, hasZones: system.zones !== undefined },
    (completion) => live?.clients.servingNodes.nodeOf(completion),
    secrets,
  );
  const causes = causesOf(results, records, (text) => observer.warning?.(text));
  return { ...results, ...replyNodesOf(results, records), causes };
}

function judgedRun(run: PreparedRun, live: LiveRun | null): JudgedRun {
  const { spec, work, plan } = run;
  const { workload, tally = true } = run.dependencies;
  const measured = measurementsOf(run, live);
  const { liveness, ...ofNodes } = diagnoseRun(run, live, measured.faults);
  return {
    spec,
    work: tally ? work : untallied(work),
    operations: workload.operations,
    plan,
    live: {
      ...ofNodes,
      [NODE_READS]: run.nodeReads ?? null,
      [REPLICAS]: live?.replicas?.result ?? null,
      [INSIDE]: run.assertions.addTo(run.invariants.result),
    },
    measured: { ...measured, liveness },
  };
}

function servicesOf(
  { spares }: PreparedRun,
  { services, cluster, roster, clients, faults }: LiveRun,
): ServiceResults | undefined {
  if (services === null) return undefined;
  const { links } = services;
  const { requested } = clients;
  const isUsed = (name: string): boolean =>
    !spares.includes(name) || roster.active.includes(name) || roster.hasLeft(name);
  return serviceResults(
    { services: services.names.filter(isUsed), nodes: cluster.nodes, links, requested },
    faults,
  );
}

function attemptsOf(run: PreparedRun, { attempts, faults }: LiveRun): Pick<RunResults, 'attempts'> {
  if (attempts === null) return {};
  const { actions, samples } = attempts;
  const links = linkAttempts(samples, faults, run.dependencies.system.stubs ?? []);
  const isEmpty = links.length === 0 && actions.every(({ attemptsMax }) => attemptsMax === 1);
  return isEmpty ? {} : { attempts: { actions, links } };
}

/** A field that is added here is stored, and `ordeal check` keeps it. */
function measurementsOf(run: PreparedRun, live: LiveRun | null): Measurements {
  const { spec, dependencies, plan, phases, invariants, doubts } = run;
  const { stopped = null, moments = {} } = live ?? {};
  // Faults in the first start precede the controller.
  const faults = live?.faults.length ? live.faults : (run.points?.session.records ?? []);
  const explored = run.points?.conclude();
  const history = live?.recording.recorder.history ?? [];
  const messages = live?.cluster.messages?.counts?.() ?? null;
  const services = live === null ? undefined : servicesOf(run, live);
  const failovers = live?.reactions.failovers ?? null;
  const failoverMs = failoverMsOf(faults);
  const { finalReads, nodeReadsNs } = run;
  const facts = live === null ? [] : factsOfRun(run, live, services);
  const audited = audit(live === null ? [] : claimsOfRun(run, live, services), facts);
  const warnings = [
    ...run.warnings,
    ...audited.warnings,
    ...unavailableFaultWarnings(faults),
    ...(live === null ? [] : [...live.lateEffects.warnings, ...faultLimits(run, live)]),
  ];
  const cutShort = [...(live?.lateEffects.cutShort ?? [])];
  const overload = run.overload ?? dependencies.observer.overload?.() ?? null;
  const refusals = live?.refusals.map(({ text }) => text) ?? [];
  return {
    doubts: [...doubts, ...audited.doubts],
    faults,
    ...(messages && trafficResults(messages, countOperations(history))),
    ...brokenAssumptions(faults, dependencies.system, spec.options),
    ...dataRemedyOf(run, faults),
    ...(services === undefined ? {} : { services }),
    ...(live && attemptsOf(run, live)),
    ...(run.inapplicableNemeses.length > 0 && { inapplicableNemeses: run.inapplicableNemeses }),
    ...(live?.topology.found && { topology: live.topology.found }),
    ...(live?.topology.observed && { cluster: live.topology.observed }),
    ...(failovers === null ? {} : { failovers }),
    ...(failoverMs === null ? {} : { failoverMs }),
    ...(run.resumedCommits.count > 0 && { resumedCommits: run.resumedCommits.count }),
    ...(warnings.length === 0 ? {} : { warnings }),
    ...(facts.length === 0 ? {} : { facts }),
    ...(cutShort.length === 0 ? {} : { cutShort }),
    ...(overload === null ? {} : { overload }),
    ...(live?.nodes && { checksEachNode: true }),
    ...(finalReads && { finalReads }),
    ...(nodeReadsNs === undefined ? {} : { nodeReadsNs }),
    ...(refusals.length === 0 ? {} : { refusals }),
    ...(run.crashes.length === 0 ? {} : { crashes: run.crashes }),
    ...(run.omittedNemeses.length === 0 ? {} : { omittedNemeses: run.omittedNemeses }),
    ...(run.advice?.length ? { advice: run.advice } : {}),
    ...(explored && { explored }),
    ...(run.scenarios && { scenarios: run.scenarios.records }),
    nodes: run.statuses,
    durationsMs: phases.durationsMs,
    phasesNs: phases.startsNs,
    stopped,
    liveness: run.liveness,
    reached: {
      // A scenario plans each fault when it reaches that step.
      ...reachedBy(dependencies, run.scenarios ? faults : plan, moments, invariants.reached),
      ...run.assertions.reached,
    },
  };
}

/** Stores the results. If that fails, only a violation is still reported. */
function finish(run: PreparedRun, checked: RunResults): RunOutcome {
  const { directory, observer, secrets } = run.dependencies;
  let results = redactRecord(secrets, checked);
  try {
    storeResults(run, results);
  } catch (error) {
    if (results.verdict !== 'invalid') throw error;
    const text = `the results of the run could not be saved: ${messageOf(error)}`;
    observer.warning?.(text);
    results = withWarnings(results, [redactRecord(secrets, { code: 'not-saved', text })]);
  }
  return { spec: run.spec, results, directory: directory ?? '' };
}
