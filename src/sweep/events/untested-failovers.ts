// Finds the promised failovers that a complete sweep of scenarios has not tested.

import { scenarioNamed } from '../../../nemeses/scenario/catalog.ts';
import type { EventPoint } from '../../faults/vocabulary/point.ts';
import type { Group } from '../../system/cluster-map.ts';
import { canFailOver } from '../../system/quorum.ts';
import { promisesFailover } from '../../system/replication.ts';
import type { Ledger } from '../ledger.ts';
import type { PlannedSweep } from '../plan-sweep.ts';
import { includesCore, isScenarioLevel } from '../required-levels.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import { otherGroupOf } from './cluster-groups.ts';
import { needsOwnCluster } from './scenario-points.ts';

interface FinishedSweep {
  readonly cluster: ClusterFacts | undefined;
  readonly ledger: Ledger;
  readonly sweep: PlannedSweep;
}

/** Reasons for `unknown`. Empty if the user selected only a part of the scenarios. */
export function untestedFailovers({ cluster, ledger, sweep }: FinishedSweep): readonly string[] {
  const { selection, chosen } = sweep;
  const map = cluster?.map;
  if (map === undefined || !(includesCore(selection) || isScenarioLevel(selection))) return [];
  if (selection.only?.length || selection.shard || chosen.request.nemesis) return [];
  const [main] = map.groups;
  // The shards beyond the first few are a limit.
  const isPromised = (group: Group): boolean =>
    promisesFailover(chosen.system, group) && (group === main || !group.isShard);
  // If the voters are uncertain, only a turn of each node is sure to include the leader.
  const needsTurns = !map.isDeclared && main?.topology === undefined;
  const isProof = (point: EventPoint): boolean =>
    needsTurns ? scenarioNamed(point.scenario)?.isRehearsal === true : hasFailover(point);
  // An inconclusive scenario has its own reason.
  const tested = ledger.trials.flatMap(({ seen: { point }, status }) =>
    point.phase === 'scenario' && !['not-reached', 'skipped'].includes(status) && isProof(point)
      ? [otherGroupOf(map, point.scenario) ?? main]
      : [],
  );
  if (cluster?.failoverMs !== undefined) tested.push(main);
  return map.groups
    .filter((group) => isPromised(group) && canFailOver(group, map) && !tested.includes(group))
    .map(
      ({ name }) =>
        `the config promises a failover${map.isDeclared ? ` of ${name}` : ''}, but no scenario reached one; check \`groups\` and \`status\`, or set automaticFailover: false`,
    );
}

/** Without a leader, a failover means that the majority serves while a minority is away. */
function hasFailover(point: EventPoint): boolean {
  const steps = needsOwnCluster(point) ? [] : (scenarioNamed(point.scenario)?.steps ?? []);
  return steps.some(
    (step) =>
      'await' in step &&
      (step.await === 'reads' || (step.await === 'failover' && step.failovers === undefined)),
  );
}
