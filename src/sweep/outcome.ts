// The results of a sweep, as an outcome for the gate.

import type { PointFault } from '../faults/vocabulary/point.ts';
import { type Finding, idOf, noBetterThan, type Outcome } from '../verdict/outcome.ts';
import { reasonsOfStoredSweep } from '../verdict/untested/endings.ts';
import { unfinishedLevels } from '../verdict/untested/levels.ts';
import { coverageLimits } from './coverage-limits.ts';
import { isResumable } from './stored/resumable.ts';
import type { Damage, OtherViolation, SweepResults, SweepViolation } from './types.ts';

type SweepFinding = Finding & { readonly kind: 'violation' | 'review' | 'untested' };

export function outcomeOfSweep(results: SweepResults): Outcome {
  const { verdict, ending } = results;
  const findings = findingsOfSweep({ ...results, otherViolations: otherIdsOf(results) });
  return noBetterThan(verdict, {
    violations: findings.filter(({ kind }) => kind === 'violation'),
    otherFindings: findings.filter(({ kind }) => kind !== 'violation'),
    gaps: reasonsOfStoredSweep(results, isResumable(results)),
    limits: coverageLimits(results),
    isWhole: isWhole(results),
    ...(results.selection.levels?.includes('races') && { hasRaces: true }),
    ending,
  });
}

/** The other violations, without those that only add a signature to an id. */
export function otherIdsOf({
  violations,
  otherViolations = [],
}: SweepResults): readonly OtherViolation[] {
  const ids = [...violations, ...otherViolations].map(idOf);
  return otherViolations.filter(
    (each, index) => ids.indexOf(idOf(each)) === violations.length + index,
  );
}

export function findingsOfSweep({
  violations,
  otherViolations,
  footprints,
}: SweepResults): readonly SweepFinding[] {
  const main = ofKind('violation', violations);
  // The other violations have no trigger of their own, so each may need a race too.
  const level = main.find((each) => each.level)?.level;
  return [
    ...main,
    ...ofKind('violation', otherViolations).map((each) => ({ ...each, ...(level && { level }) })),
    ...ofKind('review', footprints?.review),
    ...ofKind('untested', footprints?.untested),
  ];
}

function ofKind(
  kind: SweepFinding['kind'],
  list: readonly (Omit<Finding, 'kind'> &
    Partial<Pick<SweepViolation, 'faults' | 'similar'>>)[] = [],
): SweepFinding[] {
  return list.map(
    ({
      signature,
      id,
      signatures,
      alsoFits,
      formerIds,
      faultKinds,
      cause,
      advice,
      otherAdvice,
      text,
      damage,
      faults = [],
      similar = [],
    }) => ({
      kind,
      signature,
      ...(id && { id }),
      ...(signatures && { signatures }),
      ...(alsoFits && { alsoFits }),
      ...(formerIds && { formerIds }),
      ...(faultKinds && { faultKinds }),
      ...(cause && { cause }),
      ...(advice && { advice }),
      ...(otherAdvice && { otherAdvice }),
      ...(faults.some(({ point }) => point.phase === 'race') && { level: 'races' }),
      text,
      ...(damage && { damage, actions: actionsOf(damage, [...faults, ...similar]) }),
    }),
  );
}

function actionsOf({ action }: Damage, faults: readonly PointFault[]): readonly string[] {
  const others = faults.flatMap(({ point }) => (point.kind === 'calls' && point.action) || []);
  return [...new Set([action, ...others])].sort();
}

function isWhole(results: SweepResults): boolean {
  const { only = [], shard, points } = results.selection;
  const isFiltered = only.length > 0 || (shard ?? points ?? results.nemesis) !== undefined;
  if (results.violations.some(({ untested }) => untested)) return false;
  return !isFiltered && results.ending === 'complete' && unfinishedLevels(results).length === 0;
}
