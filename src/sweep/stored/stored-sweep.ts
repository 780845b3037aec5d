// Reads and validates the results that a sweep has stored.

import { join } from 'node:path';
import { nemesisOf, POINT } from '../../../nemeses/index.ts';
import { scenarioNamed } from '../../../nemeses/scenario/catalog.ts';
import { InputError } from '../../base/errors.ts';
import type { FieldProblem } from '../../faults/vocabulary/nemesis.ts';
import { effectsByKind, type PointEffect, type PointFault } from '../../faults/vocabulary/point.ts';
import { parseStoredJson } from '../../run/stored/stored-json.ts';
import { SWEEP_FILE } from '../../run/stored/stored-run.ts';
import { problemIn, type SchemaProblem, withPointer } from '../../schema/problem.ts';
import { sortSweepResults } from '../../verdict/weight.ts';
import { withReviewStatus } from '../review-status.ts';
import type { SweepResults } from '../types.ts';
import { sweepSchema } from './sweep-schema.ts';

export { SWEEP_FILE };

/** Throws an `InputError` that names the file and the place in it. Ignores unknown fields. */
export function readSweep(directory: string): SweepResults {
  const path = join(directory, SWEEP_FILE);
  const results = parseStoredJson(path) as SweepResults;
  const problem =
    problemIn(results, sweepSchema, { strict: false }) ??
    faultProblem(results) ??
    contradiction(results);
  if (problem === null) return sortSweepResults(withReviewStatus(results));
  throw new InputError({
    message: `${path}: ${withPointer(problem)}`,
    hint: 'the file is corrupt, was edited, or is from a newer Ordeal; start a new sweep',
  });
}

/** Applies the rules for the faults of a plan. */
function faultProblem({ points, violations }: SweepResults): SchemaProblem | null {
  const problemsAt = (path: string, faults: readonly PointFault[]): readonly SchemaProblem[] =>
    faults.flatMap(problemsOf).map(({ field, message }) => ({
      path,
      message: `${field.replace('params/', '')} ${message}`,
    }));
  const [first = null] = [
    ...points.flatMap(({ point, cause, trials }, index) => {
      // The kind's effects are added so that a point without trials is checked too.
      const effects = [...effectsByKind[point.kind], ...(Object.keys(trials) as PointEffect[])];
      const faults = effects.map((effect) => ({ point, effect }));
      return problemsAt(`/points/${index}`, cause === undefined ? faults : [cause, ...faults]);
    }),
    ...violations.flatMap(({ faults, similar, untested = [] }, index) =>
      problemsAt(`/violations/${index}`, [...faults, ...similar, ...untested]),
    ),
  ];
  return first;
}

function problemsOf(params: PointFault): readonly FieldProblem[] {
  const { point, effect } = params;
  if (point.kind !== 'events') return nemesisOf(POINT).problems?.({ params }, []) ?? [];
  if (scenarioNamed(point.scenario) === undefined)
    return [{ field: 'point/scenario', message: `is unknown: ${point.scenario}` }];
  if (!effectsByKind.events.includes(effect))
    return [{ field: 'effect', message: `does not apply to events: ${effect}` }];
  if (point.phase === 'race' && point.race === undefined)
    return [{ field: 'point/race', message: 'is required for a race' }];
  return (point.phase === 'event' ? ['event', 'role'] : [])
    .filter((name) => !(name in point))
    .map((name) => ({ field: `point/${name}`, message: 'is required for an event' }));
}

/** A file that has lost points or violations must not be shown or resumed as `valid`. */
function contradiction({
  verdict,
  violations,
  points,
  counts,
}: SweepResults): SchemaProblem | null {
  const statuses = points.flatMap(({ trials }) => Object.values(trials));
  for (const [status, stated] of Object.entries(counts)) {
    const listed = statuses.filter((each) => each === status).length;
    if (listed !== stated) {
      return { path: '/points', message: `expected ${stated} ${status} faults, got ${listed}` };
    }
  }
  const isViolated = violations.length > 0;
  if (isViolated !== (verdict === 'invalid')) {
    const expected = isViolated ? 'none' : 'at least one';
    return { path: '/violations', message: `expected ${expected} for the verdict ${verdict}` };
  }
  const index = violations.findIndex(
    ({ isConfirmed, faults }) => isConfirmed && faults.length === 0,
  );
  if (index < 0) return null;
  return { path: `/violations/${index}/faults`, message: 'expected the faults that confirmed it' };
}
