// Adds, removes and replaces nodes through the system's own hooks. Counterpart:
// jepsen.nemesis.membership.

import { defineProcedure } from '../../src/faults/vocabulary/nemesis.ts';
import type { Target } from '../../src/runtime/faults.ts';
import { nodesSchema, targetSchema } from '../parts/schemas.ts';
import { chooseTargets } from '../parts/targets.ts';
import { pickWeighted } from '../parts/weights.ts';
import { changeMembership, knownVoters, type ResolvedChange } from './change.ts';
import {
  ALL_CHANGES,
  arrangeSeries,
  CHANGES,
  type MembershipFault,
  needsSpare,
  seriesProblem,
} from './series.ts';

const ANY: Target = { select: 'one' };
const SINGLE: readonly Target['select'][] = ['one', 'leader', 'follower', 'role', 'named'];

const nodeOrNull = { type: ['string', 'null'] };
const changeSchema = { enum: ALL_CHANGES };

export const membership = defineProcedure<MembershipFault, ResolvedChange>({
  name: 'membership',
  huntWeight: 1,
  summary: 'adds, removes and replaces nodes, including the leader',
  durationMs: { minimum: 500, maximum: 1_500 },
  draw: (random) => ({ params: { change: pickWeighted(random, CHANGES) } }),
  schema: {
    targets: targetSchema,
    params: {
      type: 'object',
      required: ['change'],
      properties: { change: changeSchema },
      additionalProperties: false,
    },
  },
  optionalFields: ['targets'],
  problems({ targets = ANY }) {
    const { select } = targets;
    if (select === 'nodes' ? targets.nodes.length === 1 : SINGLE.includes(select)) return [];
    return [{ field: 'targets', message: 'must select a single node; use one fault for each' }];
  },
  needs: ({ params }) =>
    params.change === 'rejoin' ? ['kill', 'wipe-disks', 'disk-faults'] : ['kill'],
  resolve({ targets = ANY, params: { change } }, view, random) {
    const spare = needsSpare(change) ? (view.nextSpare ?? null) : null;
    const { nodes, ...note } =
      change === 'add' ? { nodes: [] } : chooseTargets(targets, view, random);
    const [removed = null] = random.shuffle(nodes);
    return {
      change,
      nodes: [removed, spare].filter((node) => node !== null),
      added: change === 'rejoin' ? removed : spare,
      removed,
      ...note,
    };
  },
  resolvedSchema: {
    change: changeSchema,
    nodes: nodesSchema,
    added: nodeOrNull,
    removed: nodeOrNull,
  },
  actors: ({ nodes }) => nodes,
  procedure: {
    obstacle({ system, nodes }, faults) {
      if (system.membership === undefined) {
        return {
          reason: `needs membership hooks, and ${system.name} has none`,
          remedy:
            'add `membership` to the system (see docs/reference/changes.md), or use another nemesis',
        };
      }
      if (faults?.every(({ params }) => params.change === 'rejoin')) return null;
      const { minimum } = system.membership;
      if (nodes.length > minimum || system.membership.spares(nodes).length > 0) return null;
      return {
        reason: `needs a spare node or more than ${minimum} nodes, and ${system.name} has neither`,
        remedy: 'declare spare nodes, or raise --nodes',
      };
    },
    trial({ system, nodes }) {
      // A replacement tries both joining and leaving.
      const change = system.membership?.spares(nodes).length ? 'replace' : 'remove';
      return { fields: { params: { change } }, timeLimitMs: 10_000 };
    },
    arrange: arrangeSeries,
    problem: seriesProblem,
    spares: (faults) => faults.filter(({ params }) => needsSpare(params.change)).length,
    candidates: knownVoters,
    run: changeMembership,
  },
  evidenceRules: [
    {
      fault: 'membership',
      measured: ['voters'],
      threshold:
        'they differ by exactly the requested change, which began to show during the main phase, and a new node responds',
      otherwise: '`unfinished 30 s after healing: the system did not report the removal of n2`',
    },
    {
      fault: 'membership (rejoin)',
      measured: ['voters', 'storage'],
      threshold:
        'the node left the voters, its data was deleted, and it is a voter again and responds',
      otherwise: '`n2 has no data directory or volume`',
    },
  ],
  text: ({ change, nodes }) => `${change} ${nodes.join(' with ')}`.trim(),
  color: { light: '#1f6f5c', dark: '#7fd6bd' },
});
