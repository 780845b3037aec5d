// When a failure became inevitable, and through what. Futures are counted that fail (futures.ts):
// each fault has two moments, right before it, without it, and right after it, with it. The cause
// is at the last rise of that curve (last-rise.ts), and is usually the fault that began there:
//
//   time    0 s    1.1 s kill n2    3.9 s kill n1    4.5 s it fails
//   fails    0 %      0 → 0 %          0 → 95 %         100 %
//
// Else it is one before, whose harm needed some more bad luck (fault-cause.ts), or there was bad
// luck alone (chance.ts). A late or duplicated message is named as well (stale-message.ts).

import type { Cause, Origin } from '../../run/findings/origin.ts';
import { chanceBetween } from './chance.ts';
import { curveOf } from './curve.ts';
import type { FailedRun } from './failed-run.ts';
import { decisiveFault } from './fault-cause.ts';
import { type Futures, isMost, MORE, type Moment, SURE } from './futures.ts';
import { lastRise } from './last-rise.ts';
import { type Stage, stagesOf } from './stages.ts';
import { staleMessage } from './stale-message.ts';

export async function findOrigin(
  run: FailedRun,
  futures: Futures,
): Promise<Omit<Origin, 'signature'>> {
  const stages = stagesOf(run);
  const [{ moment: start }] = stages;
  const causes = (await mostlyFails(start, futures))
    ? [await staleMessage(0, run, futures)].filter((cause) => cause !== null)
    : await causesIn(stages, run, futures);
  return { failedAt: run.failedAt, causes, curve: await curveOf(stages, futures) };
}

async function mostlyFails(moment: Moment, futures: Futures): Promise<boolean> {
  if (!isMost(await futures.look(moment))) return false;
  const { hits, of } = await futures.failing(moment, MORE);
  return hits === of || isMost(await futures.failing(moment, SURE));
}

async function causesIn(
  stages: readonly Stage[],
  run: FailedRun,
  futures: Futures,
): Promise<readonly Cause[]> {
  const moments = stages.map(({ moment }) => moment);
  const turn = await lastRise(stages, futures);
  const [before, after] = turn;
  const fault = await decisiveFault(stages.slice(0, 1 + moments.indexOf(after)), run, futures);
  const isSudden = before.faults.length < after.faults.length;
  const stale = await staleMessage(before.at, run, futures);
  const chance = isSudden || stale !== null ? null : await chanceBetween(turn, run, futures);
  const causes = [fault, stale, chance].filter((cause) => cause !== null);
  const single = causes.filter(({ what }) => what.kind !== 'chance');
  if (single.length > 0) return single;
  if (!futures.areSpent) return causes;
  const shares = { without: await futures.look(before), with: await futures.look(after) };
  return [{ time: after.at, what: { kind: 'undecided', since: before.at }, ...shares }];
}
