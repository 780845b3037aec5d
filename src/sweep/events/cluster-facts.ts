// What a sweep has learned about a cluster. It is stored for `--resume`.

import type { ScenarioSightings } from './learn-events.ts';

export interface ClusterFacts {
  readonly hasLeader: boolean;
  readonly failoverMs?: number | undefined;
  readonly startMs: number;
  /** Set if a power loss was only a kill. */
  readonly storesNothing?: boolean;
  /** By scenario, how many turns it has passed. */
  readonly turns: Readonly<Record<string, number>>;
  /** Whether the sightings so far have become points. */
  readonly isLearned?: boolean;
  /** Absent once they have, unless a resumed sweep can add to them. */
  readonly sightings?: ScenarioSightings | undefined;
}
