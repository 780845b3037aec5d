// Skips the faults that can only repeat a violation. That needs a fault after which no node ever
// starts again: after any other violation, the same run could still show a second bug.

import { RESTART } from '../../checkers/restart.ts';
import { scenarioNamed } from '../../nemeses/scenario/catalog.ts';
import { stepFaultRecords } from '../../nemeses/scenario/step-faults.ts';
import { hasTarget } from '../../nemeses/scenario/targets.ts';
import { FAULT_NOUNS } from '../../nemeses/scenario/words.ts';
import { type PointEffect, type PointFault, triggerOf } from '../faults/vocabulary/point.ts';
import type { StepFault } from '../faults/vocabulary/scenario.ts';
import type { RunResults } from '../results/run.ts';
import { findingsOfRun } from '../run/findings/findings.ts';
import { keyOf } from '../run/points/selection.ts';
import { idOf } from '../verdict/outcome.ts';
import { repeatsFinding } from '../verdict/untested/points.ts';
import type { Trial } from './ledger.ts';
import { isScenarioLevel } from './required-levels.ts';
import type { SweepState } from './state.ts';
import { checkOf } from './violations.ts';

/** For each skipped fault, one that has the same effect on the other nodes. */
const SUBSTITUTES: Readonly<Partial<Record<PointEffect, PointEffect>>> = {
  'power-node': 'kill-node',
  'power-leader': 'kill-leader',
  'kill-node': 'isolate-node',
  'kill-leader': 'isolate-leader',
};

/** Whether this finding is that a node keeps exiting at its start. */
export function preventsRestart(id: string, results: RunResults): boolean {
  return findingsOfRun(results).some(
    (each) => idOf(each) === id && checkOf(each.signature) === RESTART,
  );
}

/** Whether the fault tests how nodes return from `kind`. A majority that survives can show other bugs. */
export function needsRestartAfter(kind: StepFault, { point, effect }: PointFault): boolean {
  // The first start may end before it has written the file that the violation needs.
  if (point.kind !== 'events')
    return effect.startsWith(`${kind}-`) && point.kind === 'files' && point.phase !== 'start';
  // Another group may run other software.
  if (point.phase === 'race' || hasTarget(point.scenario)) return false;
  if (point.phase === 'event') return triggerOf(effect)?.inject === kind;
  return (scenarioNamed(point.scenario)?.steps ?? []).some(
    (step) => 'inject' in step && step.inject === kind && ['others', 'all'].includes(step.on),
  );
}

/** Whether the trigger of this finding may let the sweep skip faults. `kinds` are its scenario's. */
export function maySaveFaults(
  { ledger, sweep: { selection } }: SweepState,
  id: string,
  results: RunResults,
  kinds: readonly StepFault[],
): boolean {
  if (selection.only?.length || !preventsRestart(id, results)) return false;
  // The faults of the other levels are not all known yet.
  if (!isScenarioLevel(selection)) return true;
  return ledger.trials.some(
    ({ key, seen: { point }, effect, status }) =>
      status === 'pending' &&
      !ledger.claimed.has(key) &&
      kinds.some(
        (kind) => stepFaultRecords[kind].stops && needsRestartAfter(kind, { point, effect }),
      ),
  );
}

export function skipRepeatedFaults(state: SweepState): void {
  const { ledger, violations, warnings, sweep } = state;
  if (sweep.selection.only?.length) return;
  for (const violation of violations.all) {
    if (!violation.anyFault?.preventsRestart) continue;
    const { kind } = violation.anyFault;
    for (const trial of ledger.trials) {
      const { key, seen, effect, level, status } = trial;
      if (status !== 'pending' || !needsRestartAfter(kind, { point: seen.point, effect })) continue;
      const substitute = SUBSTITUTES[effect];
      if (needsResult(trial, state) || (substitute && !seen.effects.includes(substitute))) continue;
      if (substitute && level === 'core')
        ledger.add({ points: [{ ...seen, classes: { [substitute]: seen.point.id } }], tried: {} });
      ledger.settle(key, 'skipped');
      violations.noteUntested(idOf(violation), { point: seen.point, effect });
      warnings.add(repeatsFinding(idOf(violation), FAULT_NOUNS[kind]));
    }
  }
}

/** Whether the fault is in progress, or was part of a failure that no known violation explains. */
function needsResult({ key }: Trial, { ledger, decisions, violations }: SweepState): boolean {
  const isExplained = decisions.likelyCauses.has(key) && !decisions.earlier(key).isLikelyCause;
  return (
    ledger.claimed.has(key) ||
    (ledger.suspects.has(key) && !isExplained) ||
    violations.all.some(
      ({ isConfirmed, faults }) => !isConfirmed && faults.map(keyOf).includes(key),
    )
  );
}
