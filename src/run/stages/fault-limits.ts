// Warns of the nemeses and moments that a generated plan left untested.

import { declaredMoments } from '../../faults/plan/declared-moments.ts';
import type { RunWarning } from '../../results/run.ts';
import { untestedMoments } from '../../verdict/untested/moments.ts';
import { unusedNemeses } from '../../verdict/untested/nemeses.ts';
import { unavailableDefaults } from '../defaults.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from './prepare.ts';

function generatesFaults({ spec, points, scenarios }: PreparedRun): boolean {
  return points === null && scenarios === null && spec.nemesis.length > 0;
}

/** A written plan, one seed of a search and one run of a sweep each test only a part by design. */
function isPart({ spec }: PreparedRun, { faults, stopped }: LiveRun): boolean {
  // The faults of a finding or a fixed interval are in `spec.plan`.
  return spec.profile !== null || spec.plan !== null || faults.length === 0 || stopped !== null;
}

/** Whether the run had a generated plan for the whole system, and reached its end. */
export function coversSystem(run: PreparedRun, live: LiveRun): boolean {
  const hasEndedEarly = Boolean(live.recovery?.failure) || run.dependencies.signal.aborted;
  return generatesFaults(run) && !isPart(run, live) && !hasEndedEarly;
}

export function faultLimits(run: PreparedRun, live: LiveRun): readonly RunWarning[] {
  const { spec, plan, dependencies } = run;
  const { faults, moments: occurred } = live;
  if (!generatesFaults(run)) return [];
  if (isPart(run, live)) return unavailableNemeses(run);
  return [
    ...untestedMoments(declaredMoments(spec, dependencies.system), {
      runtime: spec.runtime,
      plan,
      faults,
      occurred,
    }),
    ...unavailableNemeses(run),
    ...(coversSystem(run, live) ? unusedNemeses(run.omittedNemeses, run.inapplicableNemeses) : []),
  ];
}

function unavailableNemeses({
  spec,
  capabilities,
  dependencies,
}: PreparedRun): readonly RunWarning[] {
  return unavailableDefaults(capabilities, { ...spec, system: dependencies.system });
}
