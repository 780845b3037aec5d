// What a sweep has learned about a cluster. It is stored for `--resume`.

import type { EventPoint } from '../../faults/vocabulary/point.ts';
import type { ScenarioRecord } from '../../faults/vocabulary/scenario.ts';
import type { ClusterMap } from '../../system/cluster-map.ts';
import type { Topology } from '../../system/topology.ts';
import type { ScenarioSightings } from './learn-events.ts';
import { isWholeScenario } from './scenario-points.ts';
import type { ScenarioWorkloads } from './share-scenarios.ts';

export interface ClusterFacts {
  /** That of the first cluster. Absent for bundled systems, and in sweeps before version 0.6. */
  readonly map?: ClusterMap;
  /** This field and the next two describe the main group. */
  readonly hasLeader: boolean;
  /** That of the first cluster, which the later ones must share. */
  readonly topology?: Pick<Topology, 'kind' | 'source'>;
  readonly failoverMs?: number | undefined;
  /** Set if the first cluster's followers needed time to become voters. Later clusters get it too. */
  readonly settleMs?: number | undefined;
  readonly startMs: number;
  /** Set if a power loss was only a kill. */
  readonly storesNothing?: boolean;
  /** Set if several workloads share the scenarios. */
  readonly workloads?: ScenarioWorkloads | undefined;
  /** By scenario, how many turns it has passed. */
  readonly turns: Readonly<Record<string, number>>;
  /** By scenario, why its turns so far have not reached it. */
  readonly unreached?: Readonly<Record<string, string>>;
  /** Whether the sightings so far have become points. */
  readonly isLearned?: boolean;
  /** Absent once they have, unless a resumed sweep can add to them. */
  readonly sightings?: ScenarioSightings | undefined;
}

interface Turn {
  readonly point: EventPoint;
  readonly turn: number;
}

/**
 * Why a scenario is not reached after this turn. With a leader, its turns are repetitions, so one of
 * them suffices. Without one, each turn targets another node, so all are needed.
 */
export function whyUnreached(
  cluster: ClusterFacts | undefined,
  { point, turn }: Turn,
  record: ScenarioRecord | undefined,
): string | undefined {
  const reason = isWholeScenario(point) ? record?.unmet?.reason : undefined;
  if (point.phase !== 'scenario' || turn === 0) return reason;
  const earlier = cluster?.unreached?.[point.scenario];
  return point.hasNoRoles ? (earlier ?? reason) : earlier && reason;
}

export function unreachedAfter(
  cluster: ClusterFacts,
  turn: Turn,
  record: ScenarioRecord,
): Readonly<Record<string, string>> {
  const { [turn.point.scenario]: _, ...others } = cluster.unreached ?? {};
  const reason = whyUnreached(cluster, turn, record);
  return reason === undefined ? others : { ...others, [turn.point.scenario]: reason };
}
