// Faults that were not injected, left no evidence, or overlapped no operation.

import { count } from '../../base/text.ts';
import type { FaultProblem, FaultRecord } from '../../faults/fault-record.ts';
import type { Op } from '../../history/types.ts';
import type { Doubt } from '../../results/run.ts';
import type { PlannedFault } from '../../runtime/faults.ts';

/** The properties of a fault that missed its target, and those of its nemesis. */
export interface Miss {
  /** An operation of the system itself, such as a compaction, in a plan of scenarios. */
  readonly isOperation: boolean;
  /** A stalled disk in a plan of scenarios. */
  readonly isStall: boolean;
  /** A default nemesis that proved impossible for this server only when it was tried. */
  readonly isUnavailableDefault: boolean;
  readonly includesMilder: boolean;
  readonly mustHitIfGenerated: boolean;
  /** At least one fault of its kind must take effect. */
  readonly mustHitOnce: boolean;
}

interface Planned extends PlannedFault {
  readonly isScenario: boolean;
  /** A scenario whose faults are random. */
  readonly isChurn: boolean;
  readonly isAtPoint: boolean;
  /** A scenario without any fault. */
  readonly onlyObserves: boolean;
}

interface Injected extends FaultRecord {
  readonly miss: Miss | null;
}

export interface FaultFacts {
  readonly plan: readonly Planned[];
  readonly faults: readonly Injected[];
  /** The number of planned faults that had to be injected, but have no record. */
  readonly notInjected: number;
  /** Whether Ordeal generated the plan. */
  readonly isGenerated: boolean;
}

/** Every fault must have left evidence, and an operation must have overlapped at least one of them. */
export function untestedFaults(history: Iterable<Op>, facts: FaultFacts): readonly Doubt[] {
  const { plan, faults, notInjected } = facts;
  const [first, ...later] = plan;
  const needsNoFault = first?.onlyObserves && later.every((planned) => planned.mayMiss);
  if (needsNoFault && faults.length === 0) return [];
  const hits = faults.filter((fault) => fault.miss === null || !mayMiss(fault, fault.miss, facts));
  // If all of them missed, nothing was tested, and their evidence says why.
  const counted = hits.length > 0 ? hits : faults;
  const doubts = counted
    .filter(({ evidence }) => !evidence.effective)
    .map(({ id, kind, evidence }) =>
      withoutEvidence(
        `fault ${id} (${kind}) has no evidence of taking effect: ${evidence.summary}`,
      ),
    );
  if (notInjected > 0) {
    doubts.push({
      code: 'fault-not-carried-out',
      text: `${notInjected} of ${count(plan.length, 'planned fault')} ${notInjected === 1 ? 'was' : 'were'} not injected`,
    });
  }
  // A point may lie in a start or a background job.
  if (!plan.some(({ isAtPoint }) => isAtPoint) && !overlapped(history, counted)) {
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

function mayMiss({ id, kind }: FaultRecord, miss: Miss, facts: FaultFacts): boolean {
  const { plan, faults, isGenerated } = facts;
  if (miss.isUnavailableDefault || plan.some((each) => each.optional && each.id === id))
    return true;
  // A round cannot know whether a node will sync. Its crash then was a kill.
  if (plan.some((each) => each.isChurn && id.startsWith(`${each.id}.`))) return true;
  // A generated plan cannot know what a disk will hold.
  const isOptional =
    isGenerated ||
    plan.some(
      (each) =>
        each.mayMiss && (each.id === id || (each.isScenario && id.startsWith(`${each.id}.`))),
    );
  // A system may refuse the operation of a race. Its scenario checks that one attempt succeeds.
  if (miss.isOperation) return true;
  // A server may not sync during a stall. Its sweep then names the scenario as not tested.
  if (miss.isStall && isOptional) return true;
  // A fault that includes a milder one still had that one's effect, so even a written plan may miss.
  if (!isOptional && !miss.includesMilder) return false;
  if (isGenerated && miss.mustHitIfGenerated) return false;
  return !miss.mustHitOnce || faults.some((each) => each.kind === kind && each.evidence.effective);
}

/** `text` explains why a fault did not do what its plan asked for. */
export function withoutEvidence(text: string): Doubt {
  return { code: 'fault-without-evidence', text };
}

export function doubtControl(problems: readonly FaultProblem[]): readonly Doubt[] {
  return problems.map(({ subject, text }) => ({
    code: subject === 'fault' ? 'fault-not-carried-out' : 'no-recovery',
    text,
  }));
}

/**
 * In real time, a run whose faults mostly overlap no operation has not tested its plan. In a
 * simulation, that is a reproducible property of the seed, which the report only mentions.
 */
export function doubtEncounters(faults: readonly FaultRecord[], runtime: string): readonly Doubt[] {
  const missed = faults.filter(metNothing).length;
  if (runtime === 'sim' || missed * 2 <= faults.length) return [];
  const text = `${missed} of ${count(faults.length, 'fault')} overlapped no operation`;
  return [{ code: 'faults-met-nothing', text }];
}

/** False in the runs of older versions, which did not count. */
export function metNothing({ operationsMet }: FaultRecord): boolean {
  return operationsMet === 0;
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
