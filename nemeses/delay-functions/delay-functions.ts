// Holds the thread that enters a function of a real server, while the other threads continue.

import { formatDuration } from '../../src/base/duration.ts';
import { defineNemesis, type Targeted } from '../../src/faults/vocabulary/nemesis.ts';
import { halves, withoutOne, withParams } from '../parts/narrowing.ts';
import { nameSchema, nodesSchema, objectSchema, targetSchema } from '../parts/schemas.ts';
import { aimedAt, chooseTargets } from '../parts/targets.ts';
import { nodesText } from '../parts/words.ts';
import { type Delay, delayEvidence, functionsText } from './evidence.ts';

/** Beyond a minute, a hold outlasts the usual timeouts, and only resembles a deadlock. */
export const DELAY_MS_MAX = 60_000;

const paramsSchemas = {
  functions: { type: 'array', items: nameSchema, minItems: 1 },
  delayMs: { type: 'integer', minimum: 1, maximum: DELAY_MS_MAX },
};
const repeatSchema = { repeat: { type: 'boolean' } };

interface PlannedDelay extends Targeted {
  readonly params: Omit<Delay, 'nodes'>;
}

export const delayFunctions = defineNemesis<PlannedDelay, Delay>({
  name: 'delay-functions',
  summary: 'holds the thread that enters a function of a server, while the others continue',
  needsServers: true,
  onRequestOnly: true,
  durationMs: { minimum: 10_000, maximum: 10_000 },
  // Only for the example in an error message.
  draw: () => ({
    targets: { select: 'all' },
    params: { functions: ['applySnapshot'], delayMs: 20 },
  }),
  schema: {
    targets: targetSchema,
    params: objectSchema(paramsSchemas, repeatSchema),
  },
  needs: () => ['trace-functions'],
  delayedFunctions: ({ params }) => params.functions,
  resolve: ({ targets, params }, view, random) => ({
    ...chooseTargets(targets, view, random),
    repeat: false,
    ...params,
  }),
  resolvedSchema: { nodes: nodesSchema, ...paramsSchemas, ...repeatSchema },
  actors: ({ nodes }) => nodes,
  asks: ({ nodes, functions, delayMs, repeat }) => ({
    delays: nodes.map((node) => ({ node, functions, delayMs, ...(repeat && { repeat }) })),
  }),
  evidence: delayEvidence,
  evidenceRules: [
    {
      fault: 'delay-functions',
      measured: ['breakpoints'],
      threshold: 'every name exists, and at least one thread was held',
      otherwise: '`no thread of n1 entered applySnapshot`',
    },
  ],
  text: ({ nodes, functions, delayMs }) =>
    `${nodesText(nodes)} by ${formatDuration(delayMs)} in ${functionsText(functions)}`,
  color: { light: '#7a5c00', dark: '#d9c36a' },
  aimed: (fields, { nodes }) => aimedAt(fields, nodes),
  narrower: (fields) => [
    ...halves(fields.params.functions).map((functions) => withParams(fields, { functions })),
    ...withoutOne(fields.targets.select === 'nodes' ? fields.targets.nodes : []).map((nodes) =>
      aimedAt(fields, nodes),
    ),
  ],
});
