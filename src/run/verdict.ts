// Combines the checkers' results and the run's doubts into one verdict (docs/architecture.md,
// "Inconclusive runs"). A violation stands whatever else went wrong; without one, every doubt
// makes the run `unknown`, never `valid`.

import type { CheckResult, Verdict } from '../../checkers/checker.ts';
import { filesOfFault, kindNamed, OWN, pointOf, scenarioOf } from '../../nemeses/index.ts';
import { onlyObserves } from '../../nemeses/scenario/race.ts';
import { isStall } from '../../nemeses/scenario/step-faults.ts';
import { count } from '../base/text.ts';
import type { FaultRecord } from '../faults/fault-record.ts';
import { metNothing, notCarriedOut } from '../faults/punctuality.ts';
import { errorWithRequest } from '../history/expected-error.ts';
import {
  countEvents,
  lastEvent,
  positionAt,
  type RecordedHistory,
  someEvent,
} from '../history/recorded-history.ts';
import type { Op } from '../history/types.ts';
import type { Doubt, EarlyStop, RunResults } from '../results/run.ts';
import type { FaultPlan } from '../runtime/faults.ts';
import type { RunSpec } from './types.ts';
import { unavailableFaults } from './unavailable-faults.ts';

export interface Judged {
  readonly verdict: Verdict;
  readonly doubts: readonly Doubt[];
}

export function judgeRun(
  results: Readonly<Record<string, CheckResult>>,
  doubts: readonly Doubt[],
): Judged {
  const all = Object.entries(results);
  const undecided = all.flatMap(([check, result]): Doubt[] => {
    if (result.verdict !== 'unknown') return [];
    const { reason, cause } = result;
    const text = `checker ${check}: ${reason}`;
    return [{ code: 'checker-undecided', text, check, ...(cause && { causes: [cause] }) }];
  });
  const every = [...doubts, ...undecided];
  if (all.some(([, result]) => result.verdict === 'invalid')) {
    return { verdict: 'invalid', doubts: every };
  }
  return { verdict: every.length > 0 ? 'unknown' : 'valid', doubts: every };
}

/** How many operations of clients were invoked, and what came of them. */
export function countOperations(history: Iterable<Op>): RunResults['operations'] {
  const { invoke, ok, fail, info } = countEvents(history);
  // Some who record transactions keep their completions only.
  return { invoked: Math.max(invoke, ok + fail + info), ok, fail, info };
}

/** Every kind of operation that a checker needs must have succeeded at least once. */
export function doubtRequired(
  history: Iterable<Op>,
  required: readonly string[],
): readonly Doubt[] {
  return required
    .filter((f) => !someEvent(history, (op) => op.type === 'ok' && op.f === f))
    .map((f) => {
      const last = lastEvent(history, (op) => op.f === f && op.error !== undefined);
      const text = `no ${f} succeeded, so nothing was tested${last ? `: ${errorWithRequest(last)}` : ''}`;
      return { code: 'required-operation-missing' as const, text };
    });
}

/**
 * Every fault must have left evidence, and operations must have gone on under at least one of them.
 * `plan` is null where no faults were asked for; a run that was to have some but was too short for
 * any shows nothing. A fault whose moment did not come is no fault. Neither is one
 * that missed its target in a plan that Ordeal generated, which cannot know what a disk will hold.
 */
export function doubtFaults(
  history: Iterable<Op>,
  plan: FaultPlan | null,
  faults: readonly FaultRecord[],
  isGenerated = false,
  tentativeNemeses: readonly string[] = [],
): readonly Doubt[] {
  if (plan === null) return [];
  const [first, ...later] = plan;
  const needsNoFault =
    first && onlyObserves(scenarioOf(first)) && later.every((planned) => planned.mayMiss);
  if (needsNoFault && faults.length === 0) return [];
  const isOptional = ({ id }: FaultRecord): boolean =>
    isGenerated ||
    plan.some(
      (planned) =>
        planned.mayMiss &&
        (planned.id === id || (scenarioOf(planned) && id.startsWith(`${planned.id}.`))),
    );
  const optional = new Set(plan.filter((planned) => planned.optional).map(({ id }) => id));
  for (const { id, kind } of unavailableFaults(faults))
    if (tentativeNemeses.includes(kind)) optional.add(id);
  // A system may refuse the operation of a race. Its scenario checks that one attempt succeeds.
  if (plan.some(scenarioOf)) for (const { id, kind } of faults) if (kind === OWN) optional.add(id);
  // A server may not sync during a stall. Its sweep then names the scenario as not tested.
  if (plan.some(scenarioOf))
    for (const fault of faults)
      if (isStall(fault.resolved) && isOptional(fault)) optional.add(fault.id);
  const hits = faults.filter(
    (fault) =>
      !(
        fault.evidence.missed &&
        (optional.has(fault.id) || mayMiss(fault, faults, isOptional(fault), isGenerated))
      ),
  );
  // If all of them missed, nothing was tested, and their evidence says why.
  const counted = hits.length > 0 ? hits : faults;
  const doubts: Doubt[] = counted
    .filter((fault) => !fault.evidence.effective)
    .map((fault) => ({
      code: 'fault-without-evidence' as const,
      text: `fault ${fault.id} (${fault.kind}) has no evidence of taking effect: ${fault.evidence.summary}`,
    }));
  const missing = notCarriedOut(plan, faults).length;
  if (missing > 0) {
    doubts.push({
      code: 'fault-not-carried-out',
      text: `${missing} of ${count(plan.length, 'planned fault')} ${missing === 1 ? 'was' : 'were'} not injected`,
    });
  }
  // A point may lie in a start or a background job.
  const isAtPoints = plan.some((fault) => pointOf(fault) !== undefined);
  if (!isAtPoints && !overlapped(history, counted)) {
    doubts.push({
      code: 'no-operation-under-fault',
      text:
        plan.length === 0
          ? 'faults were requested, but none was injected: the run was too short, or the system never served'
          : 'no operation was in progress during any fault',
    });
  }
  return doubts;
}

function mayMiss(
  fault: FaultRecord,
  all: readonly FaultRecord[],
  isOptional: boolean,
  isGenerated: boolean,
): boolean {
  const nemesis = kindNamed(fault.kind);
  // A fault that includes a milder one still had that one's effect, so even a written plan may miss.
  if (!isOptional && nemesis?.includes === undefined) return false;
  if (isGenerated && nemesis?.mustHitIfGenerated) return false;
  const mustHitOnce = nemesis?.mustHitOnce === true || filesOfFault(fault).length > 0;
  return (
    !mustHitOnce || all.some(({ kind, evidence }) => kind === fault.kind && evidence.effective)
  );
}

/**
 * In real time, faults that mostly meet no operation are a run that tested something else than it
 * says. In a simulation that is how the seed fell out, and the same every time: it is only told.
 */
export function doubtEncounters(
  faults: readonly FaultRecord[],
  runtime: RunSpec['runtime'],
): readonly Doubt[] {
  const missed = faults.filter(metNothing).length;
  if (runtime === 'sim' || missed * 2 <= faults.length) return [];
  const text = `${missed} of ${count(faults.length, 'fault')} overlapped no operation`;
  return [{ code: 'faults-met-nothing', text }];
}

/** Operations per second that clients began in the main phase; null where there was none. */
export function reachedRate(
  history: RecordedHistory,
  phases: RunResults['phasesNs'],
): number | null {
  const { main, liveness, heal } = phases;
  const end = liveness ?? heal;
  if (main === undefined || end === undefined || end <= main) return null;
  const invokedBefore = (time: number): number =>
    countEvents(history, positionAt(history, time)).invoke;
  const begun = invokedBefore(end) - invokedBefore(main);
  return Math.round((begun / ((end - main) / 1e9)) * 10) / 10;
}

/** What a check saw while the run went on, the check of the whole history must confirm. */
export function doubtStop(
  { checker, index }: EarlyStop,
  results: Readonly<Record<string, CheckResult>>,
): readonly Doubt[] {
  // An undecided check has its own reason.
  if ((results[checker]?.verdict ?? 'valid') !== 'valid') return [];
  const text = `the run was stopped at event ${index}, where ${checker} reported a violation that it does not find in the full history: please report this as a bug in Ordeal`;
  return [{ code: 'checkers-disagree', text }];
}

/** Whether a client's operation was in progress during any of the faults. */
function overlapped(history: Iterable<Op>, faults: readonly FaultRecord[]): boolean {
  if (faults.length === 0) return false;
  const overlaps = (from: number, until: number): boolean =>
    faults.some(({ injectedAt, healedAt }) => from <= healedAt && until >= injectedAt);
  const open = new Map<Op['process'], number>();
  for (const op of history) {
    if (op.process === 'nemesis') continue;
    if (op.type === 'invoke') open.set(op.process, op.time);
    else {
      const invoked = open.get(op.process) ?? op.time;
      open.delete(op.process);
      if (overlaps(invoked, op.time)) return true;
    }
  }
  return [...open.values()].some((invoked) => overlaps(invoked, Infinity));
}
