// Computes the results of a run. A live run, an interrupted run and `ordeal check` all end here.

import { AVAILABILITY, checkAvailability } from '../../../checkers/availability.ts';
import type { CheckBudget, Checker, CheckResult } from '../../../checkers/checker.ts';
import { diagnoseResults } from '../../../checkers/diagnosis/diagnose.ts';
import { judgeLiveness } from '../../../checkers/liveness.ts';
import { NODE_READS } from '../../../checkers/node-reads.ts';
import { PANIC } from '../../../checkers/panic.ts';
import { awaitsFinalReads, isProven } from '../../../checkers/proven-anomalies.ts';
import { RECOVERY, recoveryChecker } from '../../../checkers/recovery.ts';
import { REPLICAS } from '../../../checkers/replicas.ts';
import { RESTART } from '../../../checkers/restart.ts';
import { baseName, claimName } from '../../../checkers/result-names.ts';
import { cutShortResult } from '../../../checkers/rules/lateness.ts';
import { statsChecker } from '../../../checkers/stats.ts';
import type { Workload, WorkloadRun } from '../../../workloads/workload.ts';
import { assert } from '../../base/errors.ts';
import { positionAt, type RecordedHistory } from '../../history/recorded-history.ts';
import type { Doubt, RunResults } from '../../results/run.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import { INSIDE } from '../../system/invariant.ts';
import { withCheckWarnings } from '../../verdict/check-warnings.ts';
import { reasonOf } from '../../verdict/reasons.ts';
import {
  endedEarly,
  haveFinalReadsFailed,
  isCheckable,
  wasCutShort,
  wasInterrupted,
  wereClientsCutOff,
} from '../../verdict/run-facts.ts';
import { doubtEncounters } from '../../verdict/untested/faults.ts';
import { doubtCheckers, doubtLoad } from '../../verdict/untested/load.ts';
import { doubtLinks } from '../../verdict/untested/network.ts';
import { unreachedStorage } from '../../verdict/untested/storage.ts';
import { sortRunResults } from '../../verdict/weight.ts';
import { faultsOfOccurrences } from '../findings/finding-faults.ts';
import { type Violation, violationsOf } from '../findings/signature.ts';
import { unconfirmed } from '../interruption.ts';
import { withoutExplained } from '../recovery/result.ts';
import { checkRecorded } from '../soak/check-recorded.ts';
import { windowEventsOf } from '../soak/memory-need.ts';
import { storageTargets } from '../summaries/outside-data.ts';
import type { RunSpec } from '../types.ts';
import { unlessDistorted } from './distortions.ts';
import { doubtFailureRate } from './failure-rate.ts';
import { doubtFaults } from './fault-facts.ts';
import { checkedGuarantee } from './guarantee.ts';
import { withoutMissedDeadlines } from './overloaded-findings.ts';
import { checkDespiteRelayedErrors } from './relayed-errors.ts';
import { countOperations, doubtStop, judgeRun, reachedRate } from './verdict.ts';

/**
 * The results that only a live run can produce. Causes are listed before the workload's results: a
 * node that cannot start explains any lack of progress.
 */
const CAUSES = [PANIC, RESTART, RECOVERY] as const;
const OTHERS = [NODE_READS, REPLICAS, INSIDE] as const;

type LiveName = (typeof CAUSES | typeof OTHERS)[number];
type NamedResult = readonly [name: string, result: CheckResult];

/** Null or absent if the check did not apply to the run. */
export type LiveResults = Readonly<Partial<Record<LiveName, CheckResult | null>>>;

/** What a live run measured, and its own reasons for `unknown`. Every field enters the results. */
export type Measurements = Omit<
  RunResults,
  'verdict' | 'checkers' | 'operations' | 'reachedRate' | 'causes'
>;

/** Everything that is known about a run, apart from its history. */
export interface JudgedRun {
  readonly spec: RunSpec;
  readonly work: Pick<WorkloadRun, 'checkers' | 'required' | 'final'>;
  readonly operations: Workload['operations'];
  readonly plan: FaultPlan;
  readonly live: LiveResults;
  readonly measured: Measurements;
}

/** Whether a spec calls for faults at all. */
export function asksForFaults({ plan, nemesis }: RunSpec): boolean {
  return plan === null ? nemesis.length > 0 : plan.length > 0;
}

/** Whether Ordeal chose the faults. Stored runs of a search may have their plans written out. */
function hasGeneratedPlan({ plan, profile }: RunSpec): boolean {
  return plan === null || profile !== null;
}

/** Without faults there is nothing to recover from, and without requests nothing to serve. */
export function asksForLiveness(spec: RunSpec): boolean {
  return spec.liveness === 'core' && asksForFaults(spec) && spec.rate !== 0;
}

/** Without the checker that has no opinion. */
export function untallied({ checkers, required, final }: JudgedRun['work']): JudgedRun['work'] {
  return { checkers: checkers.filter((checker) => checker !== statsChecker), required, final };
}

/** Without a budget, the history is not checked, and only the live results count. */
export async function concludeHistory(
  history: RecordedHistory,
  whole: JudgedRun,
  allowed: CheckBudget | null,
  check: typeof checkRecorded = checkRecorded,
): Promise<RunResults> {
  const run = { ...whole, work: unreplaced(whole.work, whole.measured) };
  const budget = isCheckable(run.measured) ? allowed : null;
  const { doubts: known, guarantee: _earlier, ...measured } = run.measured;
  assert(budget !== null || known.length > 0, 'an unchecked run has a reason for unknown');
  const { checked, dropped } =
    budget === null
      ? { checked: [], dropped: [] }
      : await checkHistory(history, run, budget, check);
  const own = { ...run.live, [RECOVERY]: withoutExplained(run.live[RECOVERY], new Map(checked)) };
  const live = (name: LiveName): readonly NamedResult[] => ownResult(run, name, own[name]);
  const found = Object.fromEntries([
    ...CAUSES.flatMap(live),
    ...checked,
    ...OTHERS.flatMap(live),
    ...(budget === null ? [] : ownResult(run, AVAILABILITY, availabilityOf(history, run))),
  ]);
  const decided = unlessDistorted(found, run.measured);
  const faultsOf = faultsOfOccurrences(history, measured.faults);
  const diagnosed = budget === null ? decided : await diagnoseResults(decided, budget, faultsOf);
  const { checkers, doubts: late } = withoutMissedDeadlines(diagnosed, measured.overload);
  const derived = [...late, ...(budget === null ? [] : deriveDoubts(history, run, checkers))];
  const kept = known.filter(({ text }) => derived.every((doubt) => doubt.text !== text));
  const { verdict, doubts } = judgeRun(checkers, [...kept, ...derived]);
  const results = withCheckWarnings({
    verdict,
    checkers,
    ...(budget !== null && checkedGuarantee(run.spec, measured.facts)),
    doubts,
    operations: countOperations(history),
    reachedRate: reachedRate(history, measured.phasesNs),
    ...measured,
    ...(dropped.length > 0 && { unconfirmed: dropped }),
  });
  return sortRunResults(results);
}

/** Extracts from stored results what the live run passed to `concludeHistory`. */
export function recordedIn(
  results: RunResults,
  work: JudgedRun['work'],
): Pick<JudgedRun, 'live' | 'measured'> {
  const { verdict, checkers, operations, reachedRate, doubts, unconfirmed, causes, ...measured } =
    results;
  return {
    live: Object.fromEntries(
      [...CAUSES, ...OTHERS].map((name) => [
        name,
        checkers[ownName(unreplaced(work, results), name)] ?? null,
      ]),
    ),
    measured: { ...measured, doubts: doubts.filter(({ code }) => !reasonOf(code).isDerived) },
  };
}

/** A run that watched each recovery has that result in place of the checker's fixed limit. */
function unreplaced(work: JudgedRun['work'], { faults }: Measurements): JudgedRun['work'] {
  if (!faults.some((fault) => fault.recovery !== undefined)) return work;
  return { ...work, checkers: work.checkers.filter((checker) => checker !== recoveryChecker) };
}

/** The workload's checkers keep their names, so that signatures are the same in every run. */
export function ownName({ checkers }: JudgedRun['work'], name: string): string {
  return claimName(name, new Set(checkers.map((checker) => checker.name)));
}

function ownResult(
  { work }: JudgedRun,
  name: string,
  result: CheckResult | null | undefined,
): readonly NamedResult[] {
  return result ? [[ownName(work, name), result]] : [];
}

async function checkHistory(
  history: RecordedHistory,
  run: JudgedRun,
  budget: CheckBudget,
  check: typeof checkRecorded,
): Promise<{ readonly checked: readonly NamedResult[]; readonly dropped: readonly Violation[] }> {
  const { spec, work, measured } = run;
  const { liveness, stopped, topology } = measured;
  const checkEvents = (events: RecordedHistory): ReturnType<typeof check> =>
    check(work.checkers, events, budget, windowEventsOf(spec));
  const found = await checkEvents(history);
  const results = await checkDespiteRelayedErrors(history, measured.faults, found, checkEvents);
  const lacksReads = (name: string): boolean =>
    haveFinalReadsFailed(measured) && awaitsFinalReads(name);
  const isPremature = (name: string): boolean =>
    (endedEarly(measured) || Boolean(stopped) || lacksReads(name)) &&
    name !== stopped?.checker &&
    work.checkers.some((checker) => checker.name === name && needsCompleteRun(checker, work));
  const checked = [
    ...Object.entries(results).map(([name, result]): NamedResult => {
      const proven = isPremature(name) ? provenPart(name, result, history, measured) : result;
      return [name, measured.cutShort?.includes(name) ? cutShortResult(proven) : proven];
    }),
    ...ownResult(
      run,
      'liveness',
      liveness &&
        unlessCutOff(judgeLiveness(history, liveness, work.required, topology?.kind), measured),
    ),
  ];
  return { checked, dropped: droppedViolations(found, Object.fromEntries(checked)) };
}

/** A check that stays `invalid` gives no reason for `unknown`, so a known entry could hide these. */
function droppedViolations(
  found: RunResults['checkers'],
  proven: RunResults['checkers'],
): readonly Violation[] {
  const kept = violationsOf({ checkers: proven }).map(({ signature }) => signature);
  const invalid = Object.entries(found).filter(([name]) => proven[name]?.verdict === 'invalid');
  return violationsOf({ checkers: Object.fromEntries(invalid) }).filter(
    ({ signature }) => !kept.includes(signature),
  );
}

function provenPart(
  name: string,
  result: CheckResult,
  history: RecordedHistory,
  measured: Measurements,
): CheckResult {
  if (result.verdict !== 'invalid') return result;
  const { final } = measured.phasesNs;
  // An interruption may have come while a replica was catching up.
  const isCutShort = wasCutShort(measured) || Boolean(measured.stopped);
  const finalIndex =
    final === undefined || isCutShort ? history.length : positionAt(history, final);
  const anomalies = result.anomalies.filter((anomaly) => isProven(name, anomaly, finalIndex));
  if (anomalies.length > 0 && anomalies.length === result.anomalies.length) return result;
  return anomalies.length > 0 ? { ...result, anomalies } : unconfirmed(result);
}

/** Unless a checker is known to accept a partial history, it may rely on the final reads. */
export function needsCompleteRun(checker: Checker, { final }: JudgedRun['work']): boolean {
  return checker.needsCompleteRun ?? (final !== null && checker.online === undefined);
}

function availabilityOf(
  history: RecordedHistory,
  { spec, measured }: JudgedRun,
): CheckResult | null {
  if (spec.availability === undefined) return null;
  const result = checkAvailability(history, spec.availability);
  return wasInterrupted(measured) ? unconfirmed(result) : unlessCutOff(result, measured);
}

/** A lack of progress is not the system's doing if the clients could not reach it. */
function unlessCutOff(result: CheckResult | null, measured: Measurements): CheckResult | null {
  const wasCutOff = wereClientsCutOff(measured);
  return result && wasCutOff ? unconfirmed(result, 'the clients were stopped or cut off') : result;
}

function deriveDoubts(
  history: RecordedHistory,
  { spec, work, operations, plan, live, measured }: JudgedRun,
  checkers: RunResults['checkers'],
): readonly Doubt[] {
  const { faults, stopped, services } = measured;
  // A run that was cut short is not expected to have tested everything.
  if (stopped) return doubtStop(stopped, checkers);
  if (wasInterrupted(measured)) return [];
  const context = {
    ...measured,
    work,
    operations,
    rate: spec.rate,
    hasProfile: spec.profile !== null,
  };
  const untested = doubtLoad(history, context);
  return [
    ...(untested.length > 0 ? untested : doubtFailureRate(history, context)),
    ...doubtCheckers({
      checkers: work.checkers
        .map(({ name }) => baseName(name))
        .filter((name) => name !== statsChecker.name),
      hasInvariants: Boolean(live[INSIDE]),
      checksOnlyRecovery: spec.workload === RECOVERY && Boolean(live[RECOVERY]),
    }),
    ...unreachedStorage(storageTargets(faults), measured.dataRemedy),
    ...doubtFaults(
      history,
      asksForFaults(spec) ? plan : null,
      faults,
      hasGeneratedPlan(spec),
      spec.tentativeNemeses,
    ),
    ...doubtEncounters(faults, spec.runtime),
    ...(services === undefined ? [] : doubtLinks(services)),
  ];
}
