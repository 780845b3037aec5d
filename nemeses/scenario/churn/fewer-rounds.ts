// The shorter variants of churn that shrinking tries.

import type { ChurnRound } from '../../../src/faults/vocabulary/churn.ts';
import type { ScenarioStep } from '../../../src/faults/vocabulary/scenario.ts';
import { split } from '../../parts/narrowing.ts';

type Steps = readonly ScenarioStep[];

/** A variant costs a run, so a long list loses only large parts. */
const PARTS = [2, 3, 4, 8];
/** From this length on, single rounds lose their parts too. */
const FEW_ROUNDS = 4;
/** A cluster that needs `after` could fail without it, although it is correct. */
const REMOVABLE = [
  'followerCrashes',
  'stall',
  'transfer',
  'voterCrash',
  'leave',
  'slowSyncs',
  'lossy',
  'writes',
  'progress',
] as const;

/** Any sequence of rounds is a valid one, because each ends the faults of the one before. */
export function fewerRounds(steps: Steps): readonly Steps[] {
  const pieces = PARTS.flatMap((parts) => split([...steps.keys()], parts));
  const without = pieces.map((piece) =>
    steps.filter((step, index) => !('round' in step && piece.includes(index))),
  );
  if (steps.length > FEW_ROUNDS) return without;
  return [
    ...without,
    ...steps.flatMap((step, index) =>
      'round' in step ? simpler(step.round).map((round) => steps.with(index, { round })) : [],
    ),
  ];
}

function simpler(round: ChurnRound): readonly ChurnRound[] {
  const { followerCrashes = [] } = round;
  return [
    // A crash or a stall of the staying nodes would otherwise target all of them.
    ...REMOVABLE.filter((part) => part in round && !(part === 'leave' && needsLeave(round))).map(
      (part) => {
        const { [part]: _, ...rest } = round;
        return rest;
      },
    ),
    ...(followerCrashes.length > 1
      ? followerCrashes.map((crash) => ({ ...round, followerCrashes: [crash] }))
      : []),
  ];
}

export function needsLeave({ stall, voterCrash }: ChurnRound): boolean {
  return (stall ?? voterCrash) !== undefined;
}

/** A round counts as one step for each of its removable parts. */
export function partsOfRound(round: ChurnRound): number {
  const parts = REMOVABLE.filter((part) => part in round).length;
  return Math.max(1, parts + Math.max(0, (round.followerCrashes?.length ?? 0) - 1));
}
