// Restarts the nodes one by one in another version, and may roll them back half way. Counterpart:
// CockroachDB's mixed-version tests.

import { defineProcedure } from '../../src/faults/vocabulary/nemesis.ts';
import type { Versions } from '../../src/system/changes.ts';
import { nodesSchema } from '../parts/schemas.ts';
import { nodesText } from '../parts/words.ts';
import { type ResolvedUpgrade, roll } from './roll.ts';
import {
  arrangeSeries,
  differing,
  legsOf,
  nextVersion,
  seriesProblem,
  type UpgradeFault,
} from './series.ts';

const NO_VERSIONS: Versions = { names: [] };

export const upgrade = defineProcedure<UpgradeFault, ResolvedUpgrade>({
  name: 'upgrade',
  huntWeight: 1,
  summary: 'restarts the nodes one by one in the next version, and may roll back half way',
  includes: 'restart',
  durationMs: { minimum: 1_500, maximum: 5_000 },
  draw: () => ({ params: {} }),
  schema: {
    params: {
      type: 'object',
      properties: {
        to: { type: 'string', minLength: 1 },
        rollbackAfter: { type: 'integer', minimum: 1 },
      },
      additionalProperties: false,
    },
  },
  needs: () => ['stop'],
  resolve({ params }, { nodes, leader, versions = NO_VERSIONS, version }) {
    const from = version ?? versions.names[0] ?? '';
    const { to = nextVersion(versions, from), rollbackAfter } = params;
    // The leader goes last: old replicas often cannot read what a new leader sends.
    const ordered = nodes.toSorted((a, b) => Number(a === leader) - Number(b === leader));
    const moved = differing(versions, ordered, { from, to }).slice(0, rollbackAfter);
    return { nodes: moved, from, to, rollback: rollbackAfter !== undefined };
  },
  resolvedSchema: {
    nodes: nodesSchema,
    from: { type: 'string' },
    to: { type: 'string' },
    rollback: { type: 'boolean' },
  },
  actors: ({ nodes }) => nodes,
  procedure: {
    obstacle({ system: { name, versions = NO_VERSIONS }, nodes }) {
      const [from = '', ...later] = versions.names;
      if (later.some((to) => differing(versions, nodes, { from, to }).length > 0)) return null;
      const found = later.length > 0 ? 'identical ones' : from === '' ? 'none' : `only ${from}`;
      return {
        reason: `needs at least two versions, and ${name} has ${found}`,
        remedy:
          'list them under `versions` (see docs/reference/changes.md), or use the restart nemesis',
      };
    },
    // One node has to restart during the main phase, and may take 10 s to stop.
    trial: () => ({ fields: { params: {} }, timeLimitMs: 20_000 }),
    arrange: arrangeSeries,
    problem: seriesProblem,
    versions: (faults, { system }) =>
      legsOf(faults, system.versions ?? NO_VERSIONS).map(({ to }) => to),
    run: roll,
  },
  evidenceRules: [
    {
      fault: 'upgrade',
      measured: ['version'],
      threshold:
        'every target responds in the requested version, and a fingerprint changed during the main phase',
      otherwise: '`v1 and v2 have the same fingerprint on all nodes`',
    },
  ],
  text: ({ nodes, to, rollback }) =>
    `${nodesText(nodes)} to ${to}${rollback ? ' and back' : ''}`.trim(),
  color: { light: '#2f4fb0', dark: '#9db4ff' },
  narrower({ params: { rollbackAfter, ...params } }) {
    if (rollbackAfter === undefined) return [];
    const fewer = { params: { ...params, rollbackAfter: rollbackAfter - 1 } };
    return rollbackAfter > 1 ? [{ params }, fewer] : [{ params }];
  },
});
