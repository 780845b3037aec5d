// Decides which turns of its scenarios a resumed sweep keeps.

import type { PointSelection } from '../../run/points/types.ts';
import { isScenarioLevel } from '../required-levels.ts';
import type { SweepResults } from '../types.ts';
import type { ClusterFacts } from './cluster-facts.ts';

export function resumedCluster(
  stored: SweepResults,
  selection: PointSelection,
): ClusterFacts | undefined {
  const cluster = stored.resume?.cluster as ClusterFacts | undefined;
  if (cluster === undefined) return undefined;
  // The level `scenarios` has learned no events, so `core` begins with the first turns again.
  if (isScenarioLevel(stored.selection) && !isScenarioLevel(selection))
    return { ...cluster, turns: {}, sightings: {} };
  // So does a scenario that was not reached: one more turn would neither cover each node nor learn events.
  const turns = { ...cluster.turns };
  for (const { point, trials } of stored.points)
    if (point.kind === 'events' && trials.scenario === 'not-reached') delete turns[point.scenario];
  return { ...cluster, turns };
}
