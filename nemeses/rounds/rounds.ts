// Short rounds that each choose a leader and a partition, as in Twins (Bano et al., 2021). As in PCT
// (Burckhardt et al., 2010), the changes come after a sampled number of events, not at fixed times.

import { count } from '../../src/base/text.ts';
import { defineNemesis } from '../../src/faults/vocabulary/nemesis.ts';
import type { ScriptStep } from '../../src/faults/vocabulary/script.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Evidence } from '../../src/runtime/faults.ts';
import { askOf, linksFrom } from '../parts/links.ts';
import { nodesSchema } from '../parts/schemas.ts';
import {
  objectSchema,
  SCRIPT_DURATION_MS,
  scriptEvidence,
  simplerSteps,
} from '../parts/scripts.ts';
import { nodesText } from '../parts/words.ts';
import { drawScenario, type Round, roundsSchema } from './round.ts';
import { RoundsScript } from './script.ts';

const SCENARIOS = 3;
const LISTED_LEADERS_MAX = 12;

interface Rounds {
  /** They repeat until the fault ends. */
  readonly rounds: readonly Round[];
}

export const rounds = defineNemesis<
  { readonly params: Rounds },
  Rounds & { readonly nodes: readonly NodeId[] }
>({
  name: 'rounds',
  summary: 'changes the leader in short rounds of partitions, pauses and kills',
  nodesMin: 2,
  onRequestOnly: true,
  huntWeight: 6,
  needsRoles: true,
  // The script avoids kills, pauses and delays if the system excludes them.
  includes: 'partition',
  mustHitOnce: true,
  durationMs: SCRIPT_DURATION_MS,
  draw: (random) => ({
    params: { rounds: Array.from({ length: SCENARIOS }, () => drawScenario(random)).flat() },
  }),
  schema: { params: objectSchema({ rounds: roundsSchema }) },
  needs: () => ['watch-sends', 'cut-links', 'delay-messages', 'pause', 'kill'],
  resolve: ({ params }, { nodes }) => ({ nodes, rounds: params.rounds }),
  resolvedSchema: { nodes: nodesSchema, rounds: roundsSchema },
  actors: ({ nodes }) => nodes,
  asks: () => ({}),
  script: {
    scope: ({ nodes }) => ({ links: askOf(linksFrom(nodes, nodes), { cut: true }) }),
    run: (resolved, context) => new RoundsScript(context).run(resolved.rounds),
  },
  healed: 'first',
  evidence: (_, { steps = [], mechanism }) =>
    scriptEvidence(() => evidenceOf(steps, mechanism('cut-links'))),
  evidenceRules: [
    {
      fault: 'rounds',
      measured: ['drops', 'state'],
      threshold: 'at least one partition dropped a probe',
      otherwise: '`0 partitions`',
    },
  ],
  text: (resolved) =>
    `${nodesText(resolved.nodes)} (${count(resolved.rounds.length, 'round')}, repeated)`,
  narrower: ({ params }) =>
    simplerSteps(params.rounds, { depose: 'partition', followers: 0, messages: 0 }).map(
      (simpler) => ({ params: { rounds: simpler } }),
    ),
});

function evidenceOf(steps: readonly ScriptStep[], mechanism: string): Evidence {
  const partitions = steps.filter((step) => Number(step['cutLinks']) > 0).length;
  const leaders = steps.flatMap((step) => step['leader'] ?? []);
  const more =
    leaders.length > LISTED_LEADERS_MAX ? ` and ${leaders.length - LISTED_LEADERS_MAX} more` : '';
  const led =
    leaders.length === 0
      ? 'no node claimed to lead'
      : `leaders: ${leaders.slice(0, LISTED_LEADERS_MAX).join(' ')}${more}`;
  const summary = `${count(partitions, 'partition')}; ${led}`;
  return { effective: partitions > 0, summary, mechanism, measurements: { steps: [...steps] } };
}
