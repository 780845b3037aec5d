// Assesses a run that tried many faults at calls or file operations. The faults that were followed by
// a symptom have already been tried alone.

import { FOOTPRINTS } from '../../../checkers/footprints/reading.ts';
import type { Doubt } from '../../results/run.ts';
import { reasonOf } from '../reasons.ts';
import { afterInconclusiveStep, afterMiss } from './attempts.ts';
import { hasCause, isDeferred, wasHurried, wasOverloaded } from './causes.ts';
import { sweepGap } from './gaps.ts';
import type { TrialPolicy } from './policy.ts';
import { isReplaceable, requireRetest } from './replacement.ts';
import { type Decision, type ExploringRun, type FaultHistory, INCONCLUSIVE } from './types.ts';
import { whyInconclusive } from './unanswered.ts';

const SUSPECT_MISSED = 'a check did not pass after it, but a fresh run did not reach its point';

export function assessExploration(
  run: ExploringRun,
  earlier: FaultHistory,
  policy: TrialPolicy,
): readonly Decision[] {
  if (triedIn(run).length === 0) return ofEmptyRun(run, earlier, policy);
  const { open, explained, cleared } = run.symptoms;
  const likeliest = open.flatMap(({ faults }) => faults.slice(0, 1));
  const suspects = decide('suspect', without(likeliest, cleared));
  if (wasHurried(run.results) && (open.length > 0 || explained.size === 0))
    return [...suspects, ...ofHurriedRun(run, policy)];
  if (isConclusive(run)) return [...suspects, ...ofConclusiveRun(run, earlier)];
  const decisions = [...suspects, ...ofFailedRun(run, earlier, policy)];
  if (decisions.some(({ kind }) => kind === 'find-cause')) return decisions;
  return [...decisions, ...decide('pass', decidedAlone(run))];
}

/** Each trial of a footprint has its own data, so one that is undecided does not affect the others. */
function decidedAlone(run: ExploringRun): readonly string[] {
  const { decided = [], hasRecovered, hidden } = run.explored;
  const isOfTrial = (doubt: Doubt): boolean =>
    doubt.code === 'checker-undecided' && doubt.check === FOOTPRINTS;
  if (!hasRecovered || !isExplained(run) || !run.results.doubts.every(isOfTrial)) return [];
  return without(decided, [...hidden, ...run.symptoms.open.flatMap(({ faults }) => faults)]);
}

/** The violations of the run, and those that its faults gave alone. */
export function signaturesOfFaults({
  signatures,
  symptoms,
  guesses,
}: ExploringRun): readonly string[] {
  const all = new Set([...signatures, ...symptoms.explained, ...(guesses?.explained ?? [])]);
  return without([...all], [INCONCLUSIVE]);
}

/** Whether single faults have reproduced all of its violations. */
function isExplained({ signatures, symptoms }: ExploringRun): boolean {
  return signatures.every((signature) => symptoms.explained.has(signature));
}

/** Whether nothing is wrong with the run, apart from its suspects. */
function isConclusive(run: ExploringRun): boolean {
  const { doubts, faults } = run.results;
  const hasRecovered = faults.every(({ recovery }) => recovery?.outcome !== 'not-recovered');
  return isExplained(run) && doubts.every(isDeferred) && hasRecovered;
}

/** Each fault passes, unless it is still suspected, or another fault may have hidden its outcome. */
function ofConclusiveRun(run: ExploringRun, earlier: FaultHistory): readonly Decision[] {
  const { symptoms, explored, isLast, name } = run;
  const tried = triedIn(run);
  const suspected = without(
    symptoms.open.flatMap(({ faults }) => faults),
    symptoms.cleared,
  );
  // Damage that spoils a stack ends its run without the final test, and may then not be confirmed.
  const lacksFinalTest = explored.hasRecovered === false && symptoms.explained.size === 0;
  const passed = without(lacksFinalTest ? symptoms.cleared : tried, [
    ...explored.hidden,
    ...suspected,
  ]);
  const decisions: readonly Decision[] = [
    ...decide('pass', passed),
    { kind: passed.length > 0 ? 'more-faults' : 'fewer-faults' },
  ];
  // A suspect is left to a smaller run if that is possible, or to `--resume`.
  const [fault] = suspected;
  if (fault === undefined || tried.length > 1 || isLast || earlier(fault).status) return decisions;
  return [
    { kind: 'inconclusive', fault, gaps: [sweepGap(`${SUSPECT_MISSED} (${name})`)] },
    ...decisions,
  ];
}

/** The run did not wait for some effects, so only the faults before all suspects can pass. */
function ofHurriedRun(run: ExploringRun, policy: TrialPolicy): readonly Decision[] {
  const { results, symptoms, explored } = run;
  const tried = triedIn(run);
  const first = tried.findIndex((fault) =>
    symptoms.open.some(({ faults }) => faults.includes(fault)),
  );
  const passed = isConclusive(run) ? tried.slice(0, Math.max(0, first)) : [];
  // The run ended with the fault after which the system failed.
  const hasFailed = !results.doubts.every((doubt) => isReplaceable(doubt, results, policy));
  return [
    ...decide('pass', without(passed, explored.hidden)),
    ...decide('suspect', hasFailed ? tried.slice(-1) : []),
  ];
}

function ofFailedRun(
  run: ExploringRun,
  earlier: FaultHistory,
  policy: TrialPolicy,
): readonly Decision[] {
  const { verdict, doubts } = run.results;
  // The stock also ran out without faults, so no fault is a suspect.
  if (
    run.hasScarceStock &&
    verdict === 'unknown' &&
    doubts.every((doubt) => hasCause(doubt, 'all-refused'))
  )
    return ofUnexplainedRun(run, earlier, policy);
  const hasKnownCause = verdict === 'invalid' && isExplained(run);
  if (!hasKnownCause && run.guesses === undefined) return [{ kind: 'find-cause' }];
  const settled = triedIn(run).filter((fault) => earlier(fault).status);
  if (settled.length === 0) return ofUnexplainedRun(run, earlier, policy);
  // One failure may hide another, so only the faults that were checked before the cause pass.
  const { cleared = [] } = run.explored;
  return decide('pass', without(settled, cleared).length > 0 ? cleared : []);
}

/** No fault reproduces the failure alone, so the runs shrink until they pass or have one fault. */
function ofUnexplainedRun(
  run: ExploringRun,
  earlier: FaultHistory,
  policy: TrialPolicy,
): readonly Decision[] {
  const tried = triedIn(run);
  const [fault] = tried as [string];
  const fewer: Decision = { kind: 'fewer-faults' };
  if (tried.length > 1 || wasOverloaded(run.results)) {
    // The time limit may have made the last run too short for a check. Its level stays incomplete.
    const suspects = run.isLast ? [] : requireRetest(run, tried, policy);
    return [fewer, ...suspects, ...noteReplaceable(run, policy)];
  }
  if (run.results.verdict === 'invalid') return [fewer, { kind: 'violated', fault }];
  return [fewer, ...afterInconclusiveStep(run, fault, earlier, policy)];
}

/** Other faults may use up what a point needs, so only a run without any gives a point up. */
function ofEmptyRun(
  run: ExploringRun,
  earlier: FaultHistory,
  policy: TrialPolicy,
): readonly Decision[] {
  const { name, results, explored } = run;
  if (wasHurried(results)) return [];
  if (results.phasesNs.main === undefined)
    return [{ kind: 'keep-gaps', gaps: whyInconclusive(run) }, { kind: 'give-up' }];
  const notes = noteReplaceable(run, policy);
  const hasTestedLess = results.doubts.some(({ code }) => reasonOf(code).kind === 'untested');
  if (hasTestedLess || wasOverloaded(results)) return notes;
  // A fault that twice had no effect is impossible at its point.
  const ineffective = run.isLast || results.verdict !== 'valid' ? [] : run.begun;
  const impossible = ineffective.filter((fault) => earlier(fault).retries('no-effect') > 0);
  const missed = [...new Set([...explored.missed, ...impossible])].filter(
    (fault) => !earlier(fault).status,
  );
  return [
    ...notes,
    ...without(ineffective, missed).map(
      (fault): Decision => ({ kind: 'retry', fault, cause: 'no-effect' }),
    ),
    ...missed.map((fault) =>
      afterMiss(fault, earlier, policy.missesMax, `${SUSPECT_MISSED} (${name})`),
    ),
    ...(explored.isComplete ? [] : [{ kind: 'more-time' } as const]),
  ];
}

function noteReplaceable(
  { name, results }: ExploringRun,
  policy: TrialPolicy,
): readonly Decision[] {
  return results.doubts
    .filter((doubt) => results.verdict === 'unknown' && isReplaceable(doubt, results, policy))
    .map(({ text }) => ({
      kind: 'note',
      text: `${name} was inconclusive, so it does not count: ${text}`,
    }));
}

function triedIn({ explored }: ExploringRun): readonly string[] {
  return Object.values(explored.tried);
}

function decide(kind: 'pass' | 'suspect', faults: readonly string[]): readonly Decision[] {
  return faults.map((fault) => ({ kind, fault }));
}

function without(faults: readonly string[], excluded: readonly string[]): readonly string[] {
  return faults.filter((fault) => !excluded.includes(fault));
}
