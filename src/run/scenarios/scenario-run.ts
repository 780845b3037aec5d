// The part of a run's state that a plan of scenarios needs.

import { scenarioOf } from '../../../nemeses/index.ts';
import { type ScenarioRecord, watchesFiles } from '../../faults/vocabulary/scenario.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import type { ClusterSpec } from '../../runtime/types.ts';
import type { RunDependencies } from '../dependencies.ts';
import { EventFeed } from './event-feed.ts';

export interface ScenarioRun {
  readonly records: ScenarioRecord[];
  readonly feed: EventFeed;
  readonly gate: ClusterSpec['gate'];
}

export function scenarioRunOf(
  plan: FaultPlan,
  { system, secrets }: RunDependencies,
): ScenarioRun | null {
  const scenarios = plan.flatMap((fault) => scenarioOf(fault) ?? []);
  if (scenarios.length === 0) return null;
  const feed = new EventFeed(system.moments ?? [], secrets);
  return { records: [], feed, gate: scenarios.some(watchesFiles) ? feed.gate : undefined };
}
