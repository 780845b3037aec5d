// One fault at one call or file operation. A sweep finds the points, and src/run/points injects the
// fault when the system reaches its point.

import { assert } from '../src/base/errors.ts';
import type { Asks } from '../src/faults/vocabulary/asks.ts';
import { defineNemesis, type FieldProblem } from '../src/faults/vocabulary/nemesis.ts';
import {
  effectsByKind,
  needsByKind,
  type PointParams,
  serviceOf,
} from '../src/faults/vocabulary/point.ts';
import { effectSchema, paramsSchema, pointSchema } from './parts/point-schema.ts';
import { faultText } from './parts/point-words.ts';

const FIELDS = { calls: ['call', 'path'], files: ['node', 'operation', 'file'] };

export const point = defineNemesis<{ readonly params: PointParams }, PointParams>({
  name: 'point',
  summary: 'fails one call or file operation that a sweep has found',
  onRequestOnly: true,
  durationMs: { minimum: 10_000, maximum: 10_000 },
  // Only for the example in an error message.
  draw: (_, [from = 'app', to = 'db']) => {
    const call = { from, to, name: 'COMMIT' };
    const point = { kind: 'calls', id: 'p1', phase: 'action', call, path: [] } as const;
    return { params: { point, effect: 'lost-reply' } };
  },
  schema: { params: paramsSchema },
  problems: ({ params }) => problemsOf(params),
  needs: ({ params: { point, effect } }) => [
    ...needsByKind[point.kind],
    ...(effect === 'callee-power' ? (['power-loss'] as const) : []),
  ],
  atPoint: ({ params }) => params,
  resolve: ({ params: { point, effect } }) => ({ point, effect }),
  resolvedSchema: { point: pointSchema, effect: effectSchema },
  actors: (fault) => [serviceOf(fault.point)],
  asks: scopeOf,
  lateStatuses: ({ effect }) =>
    effect === 'error-500' ? [500] : effect === 'error-504' ? [504] : [],
  evidence() {
    assert(false, 'the run records the evidence of a fault at a point');
  },
  evidenceRules: [
    {
      fault: 'point',
      measured: ['point'],
      threshold: 'the system reached the point',
      otherwise: '`1 of 1 planned fault was not injected`',
    },
  ],
  text: (fault) => `at which ${faultText(fault)}`,
  narrower: () => [],
  among: (fields, names) => ([...names].every(([old, name]) => old === name) ? fields : null),
});

/** For reports. This state is never applied. */
function scopeOf({ point, effect }: PointParams): Asks {
  const node = serviceOf(point);
  if (effect === 'sync-error') return { disks: [{ node }] };
  if (point.kind === 'files' || effect === 'kill') return { nodes: [{ node, status: 'down' }] };
  if (effect === 'callee-kill' || effect === 'callee-power')
    return { nodes: [{ node: point.call.to, status: 'down' }] };
  return { links: [{ from: node, to: point.call.to }] };
}

function problemsOf({ point, effect }: PointParams): readonly FieldProblem[] {
  const effects = effectsByKind[point.kind];
  const missing = FIELDS[point.kind]
    .filter((name) => !(name in point))
    .map((name) => ({ field: `params/point/${name}`, message: `is required for ${point.kind}` }));
  if (effects.includes(effect)) return missing;
  const message = `does not apply to ${point.kind}: ${effect} (valid values: ${effects.join(', ')})`;
  return [...missing, { field: 'params/effect', message }];
}
