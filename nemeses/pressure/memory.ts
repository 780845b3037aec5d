// Lowers the memory limit of real nodes until the kernel kills them, and restarts them afterwards.

import { abilityOf } from '../../src/faults/vocabulary/ability-of.ts';
import { defineNemesis, type Targeted } from '../../src/faults/vocabulary/nemesis.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Exhaustion } from '../../src/runtime/abilities/pressure.ts';
import { nodesSchema, targetSchema } from '../parts/schemas.ts';
import { aimedAt, chooseTargets } from '../parts/targets.ts';
import { pickWeighted } from '../parts/weights.ts';
import { nodesText } from '../parts/words.ts';
import { type Effect, groupEvidence, TARGETS } from './common.ts';

export const memory = defineNemesis<Targeted, { readonly nodes: readonly NodeId[] }>({
  name: 'memory',
  summary: 'lowers the memory limit of real nodes until the kernel kills them',
  onRequestOnly: true,
  includes: 'kill',
  mustHitOnce: true,
  durationMs: { minimum: 2_000, maximum: 4_000 },
  draw: (random) => ({ targets: pickWeighted(random, TARGETS) }),
  schema: { targets: targetSchema },
  needs: () => ['limit-resources'],
  resolve: ({ targets }, view, random) => chooseTargets(targets, view, random),
  resolvedSchema: { nodes: nodesSchema },
  actors: ({ nodes }) => nodes,
  asks: ({ nodes }) => ({
    nodes: nodes.map((node) => ({ node, status: 'down', outOfMemory: true })),
  }),
  healed: 'first',
  evidence: ({ nodes }, context) =>
    groupEvidence(nodes, context, abilityOf(context.cluster, 'pressure').exhaustions, effectOf),
  evidenceRules: [
    {
      fault: 'memory',
      measured: ['memory'],
      threshold: 'at least one target ended after an out-of-memory kill',
      otherwise: '`n1 was not running`',
    },
  ],
  text: ({ nodes }) => nodesText(nodes),
  color: { light: '#5c5f00', dark: '#d0d46a' },
  aimed: (fields, { nodes }) => aimedAt(fields, nodes),
});

function effectOf(before: readonly Exhaustion[], after: readonly Exhaustion[]): Effect {
  const measured = after[before.length];
  if (measured === undefined) return { isHit: false, text: 'was not running', measured: {} };
  const { usedBytes, limitBytes, isKilled } = measured;
  if (usedBytes === null) return { isHit: isKilled, text: 'was killed', measured };
  const size = (bytes: number): string => `${(bytes / 2 ** 20).toFixed(1)} MiB`;
  const limit = limitBytes === null ? '' : ` at a limit of ${size(limitBytes)}`;
  const text = `used ${size(usedBytes)} and was ${isKilled ? '' : 'not '}killed by the kernel${limit}`;
  return { isHit: isKilled, text, measured };
}
