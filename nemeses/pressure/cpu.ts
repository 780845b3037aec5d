// Throttles the CPU of real nodes. Unlike a paused node, a slow one may keep its leadership.

import { formatDuration } from '../../src/base/duration.ts';
import { count } from '../../src/base/text.ts';
import { abilityOf } from '../../src/faults/vocabulary/ability-of.ts';
import { defineNemesis, type Targeted } from '../../src/faults/vocabulary/nemesis.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Throttling } from '../../src/runtime/abilities/pressure.ts';
import { nodesSchema, targetSchema } from '../parts/schemas.ts';
import { aimedAt, chooseTargets } from '../parts/targets.ts';
import { drawMagnitude, pickWeighted } from '../parts/weights.ts';
import { nodesText } from '../parts/words.ts';
import { type Effect, groupEvidence, TARGETS } from './common.ts';

/** Of one core. A lightly loaded server would not notice a higher limit. */
const GENERATED_PERCENT_MAX = 5;
const percentSchema = { type: 'integer', minimum: 1, maximum: 100 };

interface Throttle extends Targeted {
  readonly params: { readonly percent: number };
}

export const cpu = defineNemesis<
  Throttle,
  { readonly nodes: readonly NodeId[]; readonly percent: number }
>({
  name: 'cpu',
  summary: 'limits real nodes to a small share of one core',
  onRequestOnly: true,
  mustHitOnce: true,
  durationMs: { minimum: 1_500, maximum: 6_000 },
  draw: (random) => ({
    targets: pickWeighted(random, TARGETS),
    params: { percent: Math.round(drawMagnitude(random, 1, GENERATED_PERCENT_MAX)) },
  }),
  schema: {
    targets: targetSchema,
    params: {
      type: 'object',
      required: ['percent'],
      properties: { percent: percentSchema },
      additionalProperties: false,
    },
  },
  needs: () => ['limit-resources'],
  resolve: ({ targets, params }, view, random) => ({
    ...chooseTargets(targets, view, random),
    percent: params.percent,
  }),
  resolvedSchema: { nodes: nodesSchema, percent: percentSchema },
  actors: ({ nodes }) => nodes,
  asks: ({ nodes, percent }) => ({ cpus: nodes.map((node) => ({ node, percent })) }),
  evidence: ({ nodes }, context) =>
    groupEvidence(nodes, context, abilityOf(context.cluster, 'pressure').throttling, effectOf),
  evidenceRules: [
    {
      fault: 'cpu',
      measured: ['throttling'],
      threshold: 'at least one target was throttled',
      otherwise: '`n1 was throttled in 0 of 20 periods`',
    },
  ],
  text: ({ nodes, percent }) => `${nodesText(nodes)} limited to ${percent} % of a core`,
  color: { light: '#a34a00', dark: '#ffb27a' },
  aimed: (fields, { nodes }) => aimedAt(fields, nodes),
});

function effectOf(before: Throttling, after: Throttling): Effect {
  const periods = after.periods - before.periods;
  const throttledPeriods = after.throttledPeriods - before.throttledPeriods;
  const throttledMs = Math.round((after.throttledNs - before.throttledNs) / 1e6);
  const time = throttledMs > 0 ? `, for ${formatDuration(throttledMs)} over all cores` : '';
  return {
    isHit: throttledPeriods > 0,
    text: `was throttled in ${throttledPeriods} of ${count(periods, 'period')}${time}`,
    measured: { periods, throttledPeriods, throttledMs },
  };
}
