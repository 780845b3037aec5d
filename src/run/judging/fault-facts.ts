// Looks up in the records of the nemeses what src/verdict needs to know about a run's faults.

import { filesOfFault, kindNamed, OWN, pointOf, scenarioOf } from '../../../nemeses/index.ts';
import { onlyObserves } from '../../../nemeses/scenario/race.ts';
import { isLossy, isStall } from '../../../nemeses/scenario/step-faults.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import { notCarriedOut } from '../../faults/punctuality.ts';
import { hasRounds } from '../../faults/vocabulary/scenario.ts';
import type { Op } from '../../history/types.ts';
import type { Doubt } from '../../results/run.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import { type Miss, untestedFaults } from '../../verdict/untested/faults.ts';
import { unavailableFaults } from './unavailable-faults.ts';

/** `plan` is null if no faults were requested. */
export function doubtFaults(
  history: Iterable<Op>,
  plan: FaultPlan | null,
  faults: readonly FaultRecord[],
  isGenerated = false,
  tentativeNemeses: readonly string[] = [],
): readonly Doubt[] {
  if (plan === null) return [];
  const unavailable = new Set(unavailableFaults(faults));
  const hasScenarios = plan.some(scenarioOf);
  const churns = plan.filter((fault) => hasRounds(scenarioOf(fault) ?? { steps: [] }));
  // In other plans, a stall or a lossy link lasts until it has had an effect.
  const hasMissed = ({ id, resolved, evidence }: FaultRecord): boolean =>
    evidence.missed === true ||
    (!evidence.effective &&
      churns.some((each) => id.startsWith(`${each.id}.`)) &&
      (isStall(resolved) || isLossy(resolved)));
  const missOf = (fault: FaultRecord): Miss => {
    const nemesis = kindNamed(fault.kind);
    return {
      isOperation: hasScenarios && fault.kind === OWN,
      isStall: hasScenarios && isStall(fault.resolved),
      isUnavailableDefault: unavailable.has(fault) && tentativeNemeses.includes(fault.kind),
      includesMilder: nemesis?.includes !== undefined,
      mustHitIfGenerated: nemesis?.mustHitIfGenerated === true,
      mustHitOnce: nemesis?.mustHitOnce === true || filesOfFault(fault).length > 0,
    };
  };
  return untestedFaults(history, {
    plan: plan.map((fault) => ({
      ...fault,
      isScenario: scenarioOf(fault) !== undefined,
      isChurn: churns.includes(fault),
      isAtPoint: pointOf(fault) !== undefined,
      onlyObserves: onlyObserves(scenarioOf(fault)),
    })),
    faults: faults.map((fault) => ({
      ...fault,
      miss: hasMissed(fault) ? missOf(fault) : null,
    })),
    notInjected: notCarriedOut(plan, faults).length,
    isGenerated,
  });
}
