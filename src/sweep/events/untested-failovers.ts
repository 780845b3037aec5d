// Finds the promised failovers that a complete sweep of scenarios has not tested.

import { scenarioNamed } from '../../../nemeses/scenario/catalog.ts';
import type { EventPoint } from '../../faults/vocabulary/point.ts';
import { coreOf } from '../../run/parts.ts';
import type { Group } from '../../system/cluster-map.ts';
import { includesCore, isScenarioLevel } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import { canFailOver, otherGroupOf } from './cluster-groups.ts';
import { needsOwnCluster } from './scenario-points.ts';

/** Reasons for `unknown`. Empty if the user selected only a part of the scenarios. */
export function untestedFailovers({ cluster, ledger, sweep }: SweepState): readonly string[] {
  const { selection, chosen, planned } = sweep;
  const map = cluster?.map;
  if (map === undefined || !(includesCore(selection) || isScenarioLevel(selection))) return [];
  if (selection.only?.length || selection.shard || chosen.request.nemesis) return [];
  const [main] = map.groups;
  const { automaticFailover, failoverWithinMs } = chosen.system.recovery ?? {};
  const isPromised = (group: Group): boolean =>
    group === main
      ? (group.automaticFailover ??
        automaticFailover ??
        (failoverWithinMs !== undefined || coreOf(chosen.system, planned.spec) === 'majority'))
      : group.automaticFailover === true && !group.isShard;
  // An inconclusive scenario has its own reason.
  const tested = ledger.trials.flatMap(({ seen: { point }, status }) =>
    point.phase === 'scenario' && !['not-reached', 'skipped'].includes(status) && hasFailover(point)
      ? [otherGroupOf(map, point.scenario) ?? main]
      : [],
  );
  if (cluster?.failoverMs !== undefined) tested.push(main);
  return map.groups
    .filter((group) => isPromised(group) && canFailOver(group) && !tested.includes(group))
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
