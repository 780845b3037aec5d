// Replaces a service with a new instance at a new address, as `docker compose up --force-recreate` or
// a rescheduled pod does. It finds callers that resolve a name only once.
// The instance keeps all its files, because a test stack often declares no volumes.

import { abilityOf } from '../src/faults/vocabulary/ability-of.ts';
import type { ClusterView } from '../src/faults/vocabulary/cluster-view.ts';
import type { EvidenceCollector, EvidenceContext } from '../src/faults/vocabulary/evidence.ts';
import { defineNemesis, type Targeted } from '../src/faults/vocabulary/nemesis.ts';
import type { NodeId } from '../src/node/types.ts';
import { nodesSchema, targetSchema } from './parts/schemas.ts';
import { StatusEvidence } from './parts/status-evidence.ts';
import { aimedAt, chooseTargets } from './parts/targets.ts';
import { nodesText } from './parts/words.ts';

export const recreate = defineNemesis<Targeted, { readonly nodes: readonly NodeId[] }>({
  name: 'recreate',
  summary: 'gracefully stops a server, and starts it at a new address',
  needsServers: true,
  isOptionalDefault: true,
  includes: 'restart',
  durationMs: { minimum: 500, maximum: 3_500 },
  // Callers that were recreated too would resolve the name again.
  draw: () => ({ targets: { select: 'one' } }),
  schema: { targets: targetSchema },
  needs: () => ['change-address', 'stop'],
  resolve: ({ targets }, view, random) =>
    chooseTargets(targets, targets.select === 'one' ? preferCallees(view) : view, random),
  resolvedSchema: { nodes: nodesSchema },
  actors: ({ nodes }) => nodes,
  asks: ({ nodes }) => ({ nodes: nodes.map((node) => ({ node, status: 'stopped' })) }),
  once: ({ nodes }) => nodes.map((node) => ({ type: 'relocate', node })),
  healed: 'first',
  evidence: ({ nodes }, context) => addressEvidence(nodes, context),
  evidenceRules: [
    {
      fault: 'recreate',
      measured: ['state', 'address'],
      threshold: 'every target is down at every check, and its address has changed',
      otherwise: '`db down; db kept the address 198.18.0.11`',
    },
  ],
  text: ({ nodes }) => nodesText(nodes),
  aimed: (fields, { nodes }) => aimedAt(fields, nodes),
});

/** A new address matters only for a service to which other services connect. */
function preferCallees(view: ClusterView): ClusterView {
  const running = view.running.filter((node) => view.traffic?.some(({ to }) => to === node));
  return running.length === 0 ? view : { ...view, running };
}

function addressEvidence(
  nodes: readonly NodeId[],
  { cluster, mechanism }: EvidenceContext,
): EvidenceCollector {
  const status = new StatusEvidence(cluster, mechanism('change-address'), nodes, ['down']);
  const addressOf = (node: NodeId): string => abilityOf(cluster, 'servers').host(node);
  let origins: readonly { readonly node: NodeId; readonly from: string }[] = [];
  return {
    before() {
      origins = nodes.map((node) => ({ node, from: addressOf(node) }));
      return status.before();
    },
    during: () => status.during(),
    async conclude() {
      const stopped = await status.conclude();
      const moves = origins.map((origin) => ({ ...origin, to: addressOf(origin.node) }));
      const texts = moves.map(({ node, from, to }) =>
        from === to ? `${node} kept the address ${from}` : `${node} moved from ${from} to ${to}`,
      );
      return {
        ...stopped,
        effective: stopped.effective && moves.every(({ from, to }) => from !== to),
        summary: [stopped.summary, ...texts].join('; '),
        measurements: { states: stopped.measurements, moves },
      };
    },
  };
}
