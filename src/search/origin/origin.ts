// When a failure became inevitable, and through what. Futures are counted that fail (futures.ts):
// each fault has two moments, right before it, without it, and right after it, with it. Halving
// the run again and again leads to where most futures begin to fail. The fault that makes the
// difference is mostly the one that began there:
//
//   time    0 s    1.1 s kill n2    3.9 s kill n1    4.5 s it fails
//   fails    0 %      0 → 0 %          0 → 95 %         100 %
//
// Else it is one before, whose harm needed some more bad luck (fault-cause.ts), or there was bad
// luck alone (chance.ts).

import type { Cause, Origin } from '../../run/origin.ts';
import { chanceBetween } from './chance.ts';
import { curveOf } from './curve.ts';
import type { FailedRun } from './failed-run.ts';
import { decisiveFault } from './fault-cause.ts';
import { type Futures, isMost, type Stretch, SURE } from './futures.ts';
import { type Stage, stagesOf } from './stages.ts';

export async function findOrigin(
  run: FailedRun,
  futures: Futures,
): Promise<Omit<Origin, 'signature'>> {
  const stages = stagesOf(run);
  const [{ moment: start }] = stages;
  const needsNothing =
    isMost(await futures.look(start)) && isMost(await futures.failing(start, SURE));
  const causes = needsNothing ? [] : await causesIn(stages, run, futures);
  return { failedAt: run.failedAt, causes, curve: await curveOf(stages, futures) };
}

async function causesIn(
  stages: readonly Stage[],
  run: FailedRun,
  futures: Futures,
): Promise<readonly Cause[]> {
  const moments = stages.map(({ moment }) => moment);
  const turn = (await futures.turns(moments)).at(-1) as Stretch;
  const [before, after] = turn;
  const fault = await decisiveFault(stages.slice(0, 1 + moments.indexOf(after)), futures);
  const isSudden = before.faults.length < after.faults.length;
  const chance = isSudden ? null : await chanceBetween(turn, run, futures);
  const causes = [fault, chance].filter((cause) => cause !== null);
  const single = causes.filter(({ what }) => what.kind !== 'chance');
  if (single.length > 0) return single;
  if (!futures.areSpent) return causes;
  const shares = { without: await futures.look(before), with: await futures.look(after) };
  return [{ time: after.at, what: { kind: 'undecided', since: before.at }, ...shares }];
}
