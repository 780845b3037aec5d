// The failover that opens a generated plan. Generated faults last a few seconds, less
// than many election timeouts, so alone they may never depose a leader. The opening fault lasts
// until a new leader serves. The generated faults follow it, delayed by as long as it took.

import { nemesisOf, OWN } from '../../../nemeses/index.ts';
import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import type { FaultRecord } from '../fault-record.ts';
import type { Nemesis } from '../vocabulary/nemesis.ts';
import type { PlanSettings } from './settings.ts';

/** The other faults keep their ids, which name the random streams of their targets. */
export const OPENING_ID = 'f0';
/** Shorter runs have no room for both a failover and the other faults. */
export const RUN_MS_MIN = 15_000;
/** Clients first need time to connect to the leader. */
export const START_MS = 1_000;
/** Both sides take writes for this long. It exceeds the default timeout of an operation. */
export const MARGIN_MS = 3_000;
/** These limit the cost for a system that never fails over by itself. */
const LENGTH_MS_MAX = 30_000;
export const RUN_SHARE_MAX = 2 / 3;
/** The last fault is healed while the clients still work. */
export const CALM_MS = 1_000;

export interface Opening {
  readonly fault: PlannedFault;
  /** The faults of turn 1, 2 and so on, each after a recovery. Empty after the last. */
  readonly following?: (turn: number, atMs: number) => FaultPlan;
  /** A further wait between that recovery and the turn. */
  readonly settleMs?: number;
  /** The factor by which `rest` has stretched the plan. */
  readonly scale?: number;
  /** A paced run awaits this between the last turn and `rest`. */
  readonly beforeRest?: () => Promise<void>;
  /** The generated faults that still fit into the run if the opening ends at `endMs`. */
  rest(endMs: number): FaultPlan;
}

/** The opening for a system that has a leader. Null if `plan` must be executed as it is. */
export function openingFor(
  spec: Pick<PlanSettings, 'runtime' | 'plan' | 'finding' | 'timeLimitMs'>,
  plan: FaultPlan,
  nemeses: readonly Nemesis[],
  isBundled = true,
): Opening | null {
  const { timeLimitMs } = spec;
  // Findings, and the simulated seeds of bundled systems, are known to reproduce with their plans.
  const isFixed =
    (isBundled && spec.runtime === 'sim') || spec.plan !== null || spec.finding !== undefined;
  const nemesis = nemeses.find(({ failover }) => failover !== undefined);
  if (isFixed || nemesis === undefined || timeLimitMs < RUN_MS_MIN) return null;
  const lastMs = timeLimitMs - CALM_MS;
  const until = Math.floor(
    Math.min(START_MS + LENGTH_MS_MAX, timeLimitMs * RUN_SHARE_MAX, lastMs - firstRoundMs(plan)),
  );
  if (until <= START_MS + MARGIN_MS) return null;
  return { fault: openingFault(nemesis, until), rest: (endMs) => fitAfter(plan, endMs, lastMs) };
}

export function openingFault(nemesis: Nemesis, until: number, marginMs = MARGIN_MS): PlannedFault {
  return {
    id: OPENING_ID,
    at: START_MS,
    until,
    kind: nemesis.kind ?? nemesis.name,
    ...(nemesis.failover ?? nemesis.stopsLeader),
    endsWhen: { condition: 'new-leader', marginMs },
  };
}

/** The faults that end by `lastMs` if they are delayed by `endMs`. */
export function fitAfter(plan: FaultPlan, endMs: number, lastMs: number): FaultPlan {
  return plan
    .map((fault) => ({ ...fault, at: fault.at + endMs, until: fault.until + endMs }))
    .map((fault) => hurried(fault, lastMs))
    .filter((fault) => fault.until <= lastMs);
}

export function openingId(turn: number): string {
  return turn === 0 ? OPENING_ID : `${OPENING_ID}-${turn + 1}`;
}

/** The opening's last attempt at a failover. */
export function lastOpening(faults: readonly FaultRecord[]): FaultRecord | undefined {
  return faults.findLast(({ id }) => id === OPENING_ID || id === openingId(1));
}

/** The time from the opening's injection until a new leader served; null if none did. */
export function failoverMsOf(faults: readonly FaultRecord[]): number | null {
  const opening = lastOpening(faults);
  const { condition, heldAt = null } = opening?.evidence.ending ?? {};
  if (opening === undefined || condition !== 'new-leader' || heldAt === null) return null;
  return Math.round((heldAt - opening.injectedAt) / 1e6);
}

/** A procedure's window only sets its pace, so it is shortened instead of dropped. */
function hurried(fault: PlannedFault, lastMs: number): PlannedFault {
  const canBegin = nemesisOf(fault.kind).procedure !== undefined && fault.at < lastMs;
  return canBegin ? { ...fault, until: Math.min(fault.until, lastMs) } : fault;
}

/** The time by which every nemesis of the plan has completed one fault. */
export function firstRoundMs(plan: FaultPlan): number {
  const ends = new Map<string, number>();
  for (const fault of plan) {
    if (!ends.has(nemesisNameOf(fault))) ends.set(nemesisNameOf(fault), fault.until);
  }
  return Math.max(0, ...ends.values());
}

/** All custom nemeses share one kind, and differ by name. */
export function nemesisNameOf({ kind, params }: PlannedFault): string {
  return kind === OWN ? (params as { name: string }).name : kind;
}
