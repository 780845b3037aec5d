// The opening of a cluster without a visible leader. Each minority in turn is cut off until the
// remaining quorum has served a write, and rejoins before the next turn. That also deposes a leader
// that its followers hide. The last turn leaves one node fewer than a quorum.

import { stepFaultRecords } from '../../../nemeses/scenario/step-faults.ts';
import type { NodeId } from '../../node/types.ts';
import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import { minorityOf } from '../../system/quorum.ts';
import type { FaultRecord } from '../fault-record.ts';
import type { Nemesis } from '../vocabulary/nemesis.ts';
import { type Opening, openingId, START_MS } from './opening.ts';

type Nodes = readonly NodeId[];

export interface QuorumSettings {
  readonly members: Nodes;
  /** The voters; at least three. */
  readonly group: Nodes;
  /** Nodes that may be the real voters, if those are only gateways. Each takes a turn alone, first. */
  readonly hidden?: Nodes;
  /** Set if the nodes do not talk to each other, as in Redlock, so that a partition removes none. */
  readonly areUnconnected?: boolean;
  /** The faults that have been healed so far. */
  readonly records: () => readonly FaultRecord[];
}

interface TurnTimes {
  /** The longest turn. */
  readonly limitMs: number;
  readonly marginMs: number;
  /** No turn may last beyond this time. */
  readonly lastMs: number;
}

/** Null if none of the nemeses can cut off chosen nodes. */
export function quorumTurns(
  nemeses: readonly Nemesis[],
  { members, group, hidden = [], areUnconnected, records }: QuorumSettings,
  { limitMs, marginMs, lastMs }: TurnTimes,
): Pick<Opening, 'fault' | 'following'> | null {
  const { isolate, kill, pause } = stepFaultRecords;
  const step = (areUnconnected ? [pause, kill, isolate] : [isolate, kill, pause]).find(
    ({ nemesis }) => nemeses.some(({ name, kind = name }) => kind === nemesis.name),
  );
  if (step === undefined) return null;
  const size = minorityOf(group.length);
  const turns = hidden.length + turnCount(group.length);
  const without = (nodes: Nodes): Nodes => members.filter((node) => !nodes.includes(node));
  const cutOff = (index: number, nodes: Nodes, at: number, lengthMs: number): PlannedFault => ({
    ...{ id: openingId(index), at, until: at + lengthMs, kind: step.nemesis.name },
    ...(step === isolate ? { params: { shape: 'isolate', nodes } } : step.fields(nodes, [])),
  });
  const turn = (index: number, at: number): PlannedFault => {
    const from = (index - hidden.length) * size;
    const nodes =
      from < 0 ? hidden.slice(index, index + 1) : [...group, ...group].slice(from, from + size);
    const endsWhen = { condition: 'serving', marginMs, nodes: without(nodes) } as const;
    return { ...cutOff(index, nodes, at, limitMs), endsWhen };
  };
  const following = (index: number, at: number): FaultPlan => {
    // A cluster that needs all its nodes would use up the limit of every turn.
    if (index > turns || unservedTurn(records()) !== undefined) return [];
    if (index < turns) return at + limitMs > lastMs ? [] : [turn(index, at)];
    return [group.slice(0, size), group.slice(size, size + 1)].map((nodes, place) =>
      cutOff(index + place, nodes, at, marginMs),
    );
  };
  return { fault: turn(0, START_MS), following };
}

function turnCount(nodes: number): number {
  return Math.ceil(nodes / minorityOf(nodes));
}

/** Whether the faults include the last turn of a group of this size. */
export function hasAllTurns(
  faults: readonly FaultRecord[],
  nodes: number,
  hidden: number,
): boolean {
  return faults.some(({ id }) => id === openingId(hidden + turnCount(nodes)));
}

/** In a generated plan, only the turns wait for this condition. */
function turnsIn(faults: readonly FaultRecord[]): readonly FaultRecord[] {
  return faults.filter(({ evidence }) => evidence.ending?.condition === 'serving');
}

/** The turn in which the quorum served no write, if there is one. */
export function unservedTurn(faults: readonly FaultRecord[]): FaultRecord | undefined {
  return turnsIn(faults).find(({ evidence }) => evidence.ending?.heldAt === null);
}

/** The longest time that a quorum took to serve, which is the failover time of a hidden leader. */
export function slowestTurnMs(faults: readonly FaultRecord[]): number {
  const times = turnsIn(faults).map(
    ({ evidence, injectedAt }) => (evidence.ending?.heldAt ?? injectedAt) - injectedAt,
  );
  return Math.round(Math.max(0, ...times) / 1e6);
}
