// Reports a declared `membership.rejoin` whose scenario is not in the plan of a sweep.

import type { Scenario } from '../../../nemeses/scenario/entry.ts';
import { REJOIN } from '../../../nemeses/scenario/operations.ts';
import type { Lack } from '../../faults/capabilities.ts';
import type { ChangingSystem } from '../../faults/vocabulary/procedure.ts';
import type { StepFault } from '../../faults/vocabulary/scenario.ts';
import type { RunWarning } from '../../results/run.ts';
import { unreachedWarning } from '../../verdict/untested/scenarios.ts';

export interface PlannedScenarios {
  /** The scenarios that suit the main group. */
  readonly possible: readonly Scenario[];
  /** The faults that the sweep may inject. */
  readonly faults: readonly StepFault[];
  /** Why the runtime cannot delete a node's data. */
  readonly lack: Lack | undefined;
}

export function rejoinGaps(
  { membership }: ChangingSystem,
  planned: PlannedScenarios,
): readonly RunWarning[] {
  if (membership?.rejoin !== true || planned.possible.some(({ name }) => name === REJOIN))
    return [];
  return [
    unreachedWarning(REJOIN, `the config declares membership.rejoin, but ${whyNot(planned)}`),
  ];
}

function whyNot({ faults, lack }: PlannedScenarios): string {
  if (lack !== undefined) return `a node's data cannot be deleted: ${lack.reason}; ${lack.remedy}`;
  return faults.includes('isolate')
    ? 'the main group has only one voter; use more nodes'
    : 'the sweep lacks the nemesis partition; add it to the list of nemeses';
}
