// The rounds of a hold fault. Each collects messages, and then restarts or isolates nodes, so that
// those messages become stale.

import type { Random } from '../../src/base/random.ts';
import type { Asks, Beat, Rhythm } from '../../src/faults/vocabulary/asks.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { HoldRule } from '../../src/runtime/abilities/holds.ts';

export const ACTIONS = ['restart', 'isolate'] as const;
export type Action = (typeof ACTIONS)[number];

/** A longer fault repeats its rounds. */
const ROUNDS_MAX = 32;
/** Short, so that the other nodes still wait for the old incarnation. */
const DOWN_MS = 20;
/** The part of a round for which its nodes are isolated. */
const ISOLATED_SHARE = 0.65;

export interface Round {
  readonly action: Action;
  readonly nodes: readonly NodeId[];
}

export interface ResolvedHold extends Omit<HoldRule, 'isolated'> {
  readonly receivers: readonly NodeId[];
  readonly roundMs: number;
  readonly rounds: readonly Round[];
}

export function drawRounds(
  actions: readonly Action[],
  count: number,
  chooseNodes: () => readonly NodeId[],
  random: Random,
): readonly Round[] {
  const length = actions.length === 0 ? 0 : Math.min(ROUNDS_MAX, count);
  return Array.from({ length }, () => ({ action: random.pick(actions), nodes: chooseNodes() }));
}

export function holdAsks(
  { seed, withholdPercent, copies, followsLeader }: ResolvedHold,
  isolated: readonly NodeId[] = [],
): Asks {
  return { holds: [{ seed, withholdPercent, copies, followsLeader, isolated }] };
}

export function rhythmOf(hold: ResolvedHold): Rhythm {
  const { roundMs, rounds } = hold;
  const collecting = holdAsks(hold);
  const beats = rounds.flatMap(({ action, nodes }): Beat[] => {
    const lastsMs = action === 'restart' ? DOWN_MS : Math.round(roundMs * ISOLATED_SHARE);
    const asks: Asks =
      action === 'restart'
        ? {
            ...collecting,
            nodes: nodes.map((node) => ({ node, status: 'down', mustRestart: true })),
          }
        : holdAsks(hold, nodes);
    return [
      { at: roundMs - lastsMs, asks },
      { at: lastsMs, asks: collecting },
    ];
  });
  return { counts: 'from the beat before', beats };
}
