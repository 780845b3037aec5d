// Assesses a run of scenarios, and of faults at their events. If a run with several does not pass,
// the likely cause is tried alone, and the others run again unless that run has checked them.

import type { FaultRecord } from '../../faults/fault-record.ts';
import type { ScenarioRecord } from '../../faults/vocabulary/scenario.ts';
import type { Doubt, RunResults } from '../../results/run.ts';
import { lacksFailover, withoutMissingFailover } from '../audit/failover.ts';
import { reasonOf } from '../reasons.ts';
import { wasInterrupted } from '../run-facts.ts';
import { afterImpossible, afterInconclusive, afterMiss } from './attempts.ts';
import {
  isLocated,
  scenarioOfViolation,
  scenariosBeforeAnomalies,
  wasFullyChecked,
} from './attribution.ts';
import { isDeferred } from './causes.ts';
import { gapOfRun, sweepGap } from './gaps.ts';
import type { TrialPolicy } from './policy.ts';
import { isReplaceable, requireRetest } from './replacement.ts';
import type { Decision, FaultHistory, PlannedScenario, ScenarioRun } from './types.ts';
import { whyInconclusive } from './unanswered.ts';

/** A moment may depend on chance, and in `core`, one that is not reached makes the sweep `unknown`. */
const MOMENT_MISSES_MAX = 8;
/** An election during a cluster's start can hide its topology, but hardly three times in a row. */
const TOPOLOGY_MISSES_MAX = 3;
const OTHER_TOPOLOGY =
  'its clusters did not show the topology of the first one; report each role with `status`';
const NO_LEADER =
  'no single node reported that it leads, so the faults had arbitrary targets; check `status`';
const SUSPECT_MISSED = 'a run with this fault did not pass, and its event did not recur';

export function assessScenarios(
  run: ScenarioRun,
  earlier: FaultHistory,
  policy: TrialPolicy,
): readonly Decision[] {
  const { verdict, scenarios = [] } = run.results;
  // It may have skipped steps and final reads, so its scenarios run again.
  if (run.isFalseAlarm) return [];
  if (verdict === 'invalid') {
    const decisions = ofInvalidRun(run, earlier, policy);
    return [...decisions, ...decisions.flatMap((each) => keepOwnGap(run, each, policy))];
  }
  if (verdict === 'unknown' || scenarios.length === 0)
    return ofInconclusiveRun(run, earlier, policy);
  return scenarios.map((_, index) => ofScenario(run, index, earlier, policy));
}

function ofInvalidRun(
  run: ScenarioRun,
  earlier: FaultHistory,
  policy: TrialPolicy,
): readonly Decision[] {
  const { planned, injected, results, name } = run;
  // Its violation counts, but a resumed sweep must still check its scenarios for others.
  if (run.skipsConfirmation && wasInterrupted(results)) return [];
  if (planned.length > 1) return ofSharedViolation(run, earlier, policy);
  const [only] = planned as [PlannedScenario];
  const [cause] = injected;
  if (cause === undefined) {
    const gap = sweepGap(`a check failed before the scenario began (${name})`);
    return [afterInconclusive(only.fault, [gap], earlier)];
  }
  // If the event did not occur, the scenario alone is the cause.
  const missed = cause === only.fault ? [] : [ofMissedEvent(run, only, earlier, policy)];
  return [...missed, { kind: 'violated', fault: cause }];
}

function ofSharedViolation(
  run: ScenarioRun,
  earlier: FaultHistory,
  policy: TrialPolicy,
): readonly Decision[] {
  const { planned, injected, results, skipsConfirmation } = run;
  const begun = planned.slice(0, Math.max(1, injected.length));
  const likeliest = scenarioOfViolation(results);
  const before = scenariosBeforeAnomalies(results);
  const isChecked = wasFullyChecked(results);
  // Otherwise, the damage of another scenario may have kept this one from being tested.
  const wasTested = isChecked || before === begun.length - 1;
  // The scenario may pass alone, and only then do its events get faults.
  const hasEvents = run.learnsEvents && begun[likeliest]?.isPlain;
  const isSettled =
    skipsConfirmation &&
    !hasEvents &&
    isLocated(results) &&
    wasTested &&
    hadItsPremises(run, likeliest) &&
    injected[likeliest] === begun[likeliest]?.fault;
  return begun.map((each, index): Decision => {
    const { fault, isPlain } = each;
    if (index === likeliest)
      return isSettled
        ? { kind: 'violated', fault }
        : { kind: 'try-alone', fault, isLikelyCause: true };
    if (isChecked && isPlain && index < before) return ofScenario(run, index, earlier, policy);
    return mayShareAgain(each, earlier)
      ? { kind: 'retry', fault, cause: 'shared' }
      : { kind: 'try-alone', fault, isLikelyCause: false };
  });
}

/**
 * No later run tests a violated scenario, so accepting its violation must not hide a premise that it
 * lacked. If the system failed in another way, that explains the lack, and is already kept as a gap.
 */
function keepOwnGap(
  run: ScenarioRun,
  decision: Decision,
  policy: TrialPolicy,
): readonly Decision[] {
  if (decision.kind !== 'violated') return [];
  const { name, planned, results, signatures, topology } = run;
  const index = planned.findIndex(({ fault }) => fault === decision.fault);
  const record = results.scenarios?.[index];
  if (record === undefined || results.doubts.some((each) => !isReplaceable(each, results, policy)))
    return [];
  const code = 'fault-not-carried-out';
  // A scenario that the sweep itself has ended needs no reason in a known entry.
  const isCutShort =
    record.outcome === 'unfinished' &&
    results.doubts.some((each) => each.code === code && !isDeferred(each));
  const isRefused = record.outcome === 'impossible' && run.isRequested && !record.race;
  const text = [
    record.unmet?.isPromised && record.unmet.reason,
    (isCutShort || isRefused) && record.reason,
    lacksLeader(run, index) && topology?.source !== 'writes' && NO_LEADER,
  ].find(Boolean);
  const doubt = text ? ({ code, text } as const) : ineffectiveFaultOf(record, results);
  if (doubt === undefined) return [];
  return [{ kind: 'keep-gaps', gaps: [{ ...gapOfRun(name, doubt), signatures, isExtra: true }] }];
}

/** A fault that had nothing to act on does not count, because its scenario is then not reached. */
function ineffectiveFaultOf(
  { id }: ScenarioRecord,
  { doubts, faults }: RunResults,
): Doubt | undefined {
  const doubt = doubts.find(({ code }) => code === 'fault-without-evidence');
  const isOwn = (fault: FaultRecord): boolean =>
    fault.id.startsWith(`${id}.`) && !fault.evidence.effective && !fault.evidence.missed;
  return doubt && faults.some(isOwn) ? doubt : undefined;
}

/** Otherwise its own gap must still be reported, because the violation may have another cause. */
function hadItsPremises(run: ScenarioRun, index: number): boolean {
  const { outcome, unmet } = run.results.scenarios?.[index] ?? {};
  const wasInjected = outcome === 'performed' || outcome === 'unfinished';
  return wasInjected && unmet === undefined && !lacksLeader(run, index);
}

function lacksLeader({ planned, results, topology }: ScenarioRun, index: number): boolean {
  const hasChanged = topology !== undefined && topology.kind !== results.topology?.kind;
  const { expectsLeader } = planned[index] as PlannedScenario;
  return expectsLeader && (!results.scenarios?.[index]?.hasLeader || hasChanged);
}

/** After a second failed run, the scenario may be the cause itself. */
function mayShareAgain({ fault, isPlain }: PlannedScenario, earlier: FaultHistory): boolean {
  return isPlain === true && earlier(fault).retries('shared') === 0;
}

function ofInconclusiveRun(
  run: ScenarioRun,
  earlier: FaultHistory,
  policy: TrialPolicy,
): readonly Decision[] {
  const { planned, injected, results } = run;
  const { scenarios = [], doubts } = results;
  const isOnlyUntested = doubts.every(({ code }) => reasonOf(code).kind === 'untested');
  const suspects = requireRetest(run, injected, policy);
  if (scenarios.length > 1) {
    const begun = planned.slice(0, scenarios.length);
    const { outcome, unmet } = scenarios.at(-1) as ScenarioRecord;
    const endedAtLast = outcome === 'unfinished' || unmet?.premise === 'quorum';
    // A missing failover ends its run, and says nothing about the scenarios before it.
    const concernsLast =
      lacksFailover(results) && withoutMissingFailover(run).results.doubts.length === 0;
    const decide = (each: PlannedScenario, index: number): Decision => {
      const { fault } = each;
      const isEarlier = endedAtLast && index < begun.length - 1;
      if (isEarlier && concernsLast) return ofScenario(run, index, earlier, policy);
      return isEarlier && mayShareAgain(each, earlier)
        ? { kind: 'retry', fault, cause: 'shared' }
        : { kind: 'try-alone', fault };
    };
    return [...suspects, ...begun.map(decide)];
  }
  if (
    isOnlyUntested &&
    scenarios.some(({ outcome, unmet }) => outcome !== 'performed' || unmet?.isPromised)
  )
    return [ofScenario(run, 0, earlier, policy)];
  const [{ fault }] = planned as [PlannedScenario];
  return [...suspects, afterInconclusive(fault, whyInconclusive(run), earlier)];
}

/** For a run whose checks all held. */
function ofScenario(
  run: ScenarioRun,
  index: number,
  earlier: FaultHistory,
  policy: TrialPolicy,
): Decision {
  const planned = run.planned[index] as PlannedScenario;
  const record = run.results.scenarios?.[index] as ScenarioRecord;
  const { fault } = planned;
  if (lacksLeader(run, index)) return ofOtherTopology(run, fault, earlier);
  switch (record.outcome) {
    case 'performed':
      return ofPerformed(planned, record, earlier, policy);
    case 'missed':
      return ofMissedEvent(run, planned, earlier, policy);
    case 'impossible':
      // An operation need not suit each transition. The sweep checks that it succeeds in one.
      return afterImpossible(fault, record.reason ?? '', run.isRequested && !record.race);
    case 'unfinished':
      return afterInconclusive(fault, whyInconclusive(run), earlier);
  }
}

/** A `status` promises a leader. One that was inferred from writes is not promised. */
function ofOtherTopology(run: ScenarioRun, fault: string, earlier: FaultHistory): Decision {
  const { retries, isSuspect } = earlier(fault);
  if (retries('missed') + 1 < TOPOLOGY_MISSES_MAX) return { kind: 'retry', fault, cause: 'missed' };
  return run.topology?.source === 'writes' && !isSuspect
    ? { kind: 'skip', fault, text: OTHER_TOPOLOGY }
    : { kind: 'inconclusive', fault, gaps: [sweepGap(`${NO_LEADER} (${run.name})`)] };
}

function ofPerformed(
  { fault, hasMoreTurns, unreached }: PlannedScenario,
  { unmet }: ScenarioRecord,
  earlier: FaultHistory,
  policy: TrialPolicy,
): Decision {
  const { isLikelyCause, retries } = earlier(fault);
  if (unmet?.isPromised) return afterInconclusive(fault, [sweepGap(unmet.reason)], earlier);
  // The other premises have had their attempts within the run.
  if (unmet?.premise === 'roles' && retries('missed') + 1 < policy.missesMax)
    return { kind: 'retry', fault, cause: 'missed' };
  if (isLikelyCause && retries('not-reproduced') + 1 < policy.confirmations)
    return { kind: 'retry', fault, cause: 'not-reproduced' };
  if (hasMoreTurns) return { kind: 'retry', fault, cause: 'next-turn' };
  return unreached === undefined
    ? { kind: 'pass', fault }
    : { kind: 'unmet', fault, text: unreached };
}

function ofMissedEvent(
  { learnsEvents }: ScenarioRun,
  { fault, isAtMoment }: PlannedScenario,
  earlier: FaultHistory,
  policy: TrialPolicy,
): Decision {
  return afterMiss(
    fault,
    earlier,
    isAtMoment && learnsEvents ? MOMENT_MISSES_MAX : policy.missesMax,
    SUSPECT_MISSED,
  );
}
