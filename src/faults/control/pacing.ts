// Hands a plan to the controller piece by piece: the opening failover, and then each group of
// faults once the system has recovered from the previous one.

import { nemesisOf } from '../../../nemeses/index.ts';
import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import { closingMs, isClosing } from '../plan/closing.ts';
import { delayed, groupsOf } from '../plan/groups.ts';
import { CALM_MS, type Opening } from '../plan/opening.ts';

export interface Pacing {
  /** A written plan keeps its times. */
  readonly isGenerated: boolean;
  /** Whether procedures take turns with the other faults, so that they cannot cure a failure. */
  readonly isSequential: boolean;
  readonly timeLimitMs: number;
  /** Waits at most this long, and resolves to whether the system serves. */
  awaitService(limitMs: number): Promise<boolean>;
  /** Waits for a system that has not served yet. Resolves to the time that this adds to the run. */
  readonly awaitLateStart?: () => Promise<number>;
  /** Set if a written plan waits for each operation. Resolves to the delay of the plan. */
  readonly awaitOperations?: () => Promise<number>;
  /** Set if the opening depends on how the nodes answer the first requests. */
  readonly chooseOpening?: (() => Promise<Opening | null>) | undefined;
  /** Whether the system did not recover, so that further faults would test nothing. */
  hasFailed(): boolean;
}

/** Each method resolves to the faults' actual end, in the plan's milliseconds. */
export interface PlanExecutor {
  nowMs(): number;
  faults(plan: FaultPlan): Promise<number>;
  /** Procedures may span many groups, so they have their own schedule. */
  procedures(plan: FaultPlan): Promise<number>;
}

export async function executePaced(
  plan: FaultPlan,
  planned: Opening | null,
  pacing: Pacing,
  executor: PlanExecutor,
): Promise<void> {
  const { isGenerated, timeLimitMs } = pacing;
  let execute = executor;
  const fromNow = (faults: FaultPlan): FaultPlan =>
    delayed(faults, lateByMs(faults, execute), timeLimitMs);
  // A slow first request must not use up the time for faults.
  if (isGenerated && plan.length > 0 && !(await pacing.awaitService(timeLimitMs / 2))) {
    const addedMs = (await pacing.awaitLateStart?.()) ?? 0;
    if (addedMs > 0) execute = startingAt(addedMs, executor);
  }
  if (pacing.hasFailed()) return;
  if (pacing.awaitOperations) execute = startingAt(await pacing.awaitOperations(), executor);
  const closing = isGenerated ? plan.filter(isClosing) : [];
  const opening = pacing.chooseOpening === undefined ? planned : await pacing.chooseOpening();
  let endMs = 0;
  let faults: FaultPlan = opening === null ? [] : [opening.fault];
  for (let turn = 1; faults.length > 0; turn++) {
    // A second fault before the healed node has rejoined could cost a correct cluster its quorum.
    if (turn > 1 && !(await pacing.awaitService(timeLimitMs - execute.nowMs()))) break;
    const settleMs = turn > 1 ? (opening?.settleMs ?? 0) : 0;
    endMs = Math.max(endMs, await execute.faults(delayed(fromNow(faults), settleMs, timeLimitMs)));
    faults = opening?.following?.(turn, endMs) ?? [];
  }
  if (opening?.beforeRest !== undefined) await opening.beforeRest();
  const opened = opening?.rest(endMs) ?? plan;
  const rest = isGenerated ? opened.filter((fault) => !isClosing(fault)) : opened;
  if (!isGenerated) return executeTogether(rest, execute);
  const isApart = (fault: PlannedFault): boolean => !pacing.isSequential && isProcedure(fault);
  const grouped = rest.filter((fault) => !isApart(fault));
  await allEnded([
    executeTogether(fromNow(rest.filter(isApart)), execute),
    executeGroups(grouped, closing, opening, pacing, execute),
  ]);
  for (const group of groupsOf(closing)) {
    if (!(await pacing.awaitService(timeLimitMs - execute.nowMs()))) return;
    const delayMs = Math.floor(execute.nowMs()) + 1 - (group[0]?.at ?? 0);
    await executeTogether(delayed(group, delayMs, timeLimitMs - CALM_MS), execute);
  }
}

/** Counts the plan's times from `startMs`. */
function startingAt(startMs: number, execute: PlanExecutor): PlanExecutor {
  const later = (plan: FaultPlan): FaultPlan => delayed(plan, startMs, Infinity);
  return {
    nowMs: () => execute.nowMs() - startMs,
    faults: async (plan) => Math.max(0, (await execute.faults(later(plan))) - startMs),
    procedures: async (plan) => Math.max(0, (await execute.procedures(later(plan))) - startMs),
  };
}

function executeTogether(plan: FaultPlan, execute: PlanExecutor): Promise<void> {
  const procedures = plan.filter(isProcedure);
  const faults = plan.filter((fault) => !isProcedure(fault));
  return allEnded([
    procedures.length === 0 ? null : execute.procedures(procedures),
    faults.length === 0 ? null : execute.faults(faults),
  ]);
}

/** Rejects only after all have ended, because healing must not race with an injection. */
export async function allEnded(work: readonly (Promise<unknown> | null)[]): Promise<void> {
  await Promise.allSettled(work);
  await Promise.all(work);
}

/** Leaves time for the closing faults, and for a recovery before each of them. */
async function executeGroups(
  plan: FaultPlan,
  closing: FaultPlan,
  opening: Opening | null,
  pacing: Pacing,
  execute: PlanExecutor,
): Promise<void> {
  const { timeLimitMs } = pacing;
  let delayMs = 0;
  let recoveryMs = 0;
  for (const [index, group] of groupsOf(plan, opening?.scale).entries()) {
    const mustWait = opening !== null || index > 0;
    const healedMs = execute.nowMs();
    if (mustWait && !(await pacing.awaitService(timeLimitMs - healedMs))) return;
    recoveryMs = Math.max(recoveryMs, Math.ceil(execute.nowMs() - healedMs));
    const lastMs = timeLimitMs - closingMs(closing) - groupsOf(closing).length * recoveryMs;
    if (execute.nowMs() >= lastMs) return;
    delayMs = Math.max(delayMs, lateByMs(group, execute));
    await executeTogether(delayed(group, delayMs, lastMs), execute);
  }
}

/** In whole milliseconds, so that the resolved plan reproduces a simulation exactly. */
function lateByMs([first]: FaultPlan, execute: PlanExecutor): number {
  return Math.max(0, Math.floor(execute.nowMs()) + 1 - (first?.at ?? 0));
}

function isProcedure({ kind }: PlannedFault): boolean {
  return nemesisOf(kind).procedure !== undefined;
}
