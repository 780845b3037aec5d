// Cuts the power of a node right after it sends a message, and lets the cluster continue without
// the receivers. This exposes acknowledgements, votes and promises that leave before their sync.

import { count } from '../../src/base/text.ts';
import { defineNemesis } from '../../src/faults/vocabulary/nemesis.ts';
import type { ScriptStep } from '../../src/faults/vocabulary/script.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Evidence } from '../../src/runtime/faults.ts';
import { nodesSchema } from '../parts/schemas.ts';
import {
  millisecondsSchema,
  objectSchema,
  SCRIPT_DURATION_MS,
  scriptEvidence,
  simplerSteps,
} from '../parts/scripts.ts';
import { inOrder, nodesText } from '../parts/words.ts';
import { type Attempt, attemptsSchema, drawAttempt } from './attempt.ts';
import { PowerAfterSendScript } from './script.ts';

const ATTEMPTS = 5;
/** How long an attempt waits for a sampled message before it takes any. It covers an election. */
const PATIENCE_MS = 1_500;
const LISTED_TYPES_MAX = 5;

interface PowerAfterSend {
  /** The attempts repeat until the fault ends. */
  readonly params: { readonly attempts: readonly Attempt[] };
}

interface Resolved {
  readonly nodes: readonly NodeId[];
  readonly attempts: readonly Attempt[];
  readonly patienceMs: number;
}

export const powerAfterSend = defineNemesis<PowerAfterSend, Resolved>({
  name: 'power-after-send',
  summary: 'cuts the power of a node that sent a message before syncing; keeps the receivers away',
  onRequestOnly: true,
  huntWeight: 6,
  // The script avoids partitions, pauses and slow disks if the system excludes them.
  includes: ['kill', 'power'],
  mustHitOnce: true,
  durationMs: SCRIPT_DURATION_MS,
  draw: (random) => ({
    params: { attempts: Array.from({ length: ATTEMPTS }, () => drawAttempt(random)) },
  }),
  schema: { params: objectSchema({ attempts: attemptsSchema }) },
  needs: () => ['watch-sends', 'power-loss', 'disk-faults', 'cut-links', 'pause', 'kill'],
  resolve: ({ params, at, until }, { nodes }) => ({
    nodes,
    attempts: params.attempts,
    patienceMs: Math.min(PATIENCE_MS, Math.ceil((until - at) / 2)),
  }),
  resolvedSchema: { nodes: nodesSchema, attempts: attemptsSchema, patienceMs: millisecondsSchema },
  actors: ({ nodes }) => nodes,
  asks: () => ({}),
  script: {
    scope: ({ nodes }) => ({ nodes: nodes.map((node) => ({ node, status: 'down' })) }),
    run: ({ attempts, patienceMs }, context) =>
      new PowerAfterSendScript(context, patienceMs).run(attempts),
  },
  healed: 'first',
  evidence: (_, { steps = [], mechanism }) =>
    scriptEvidence(() => evidenceOf(steps, mechanism('power-loss'))),
  evidenceRules: [
    {
      fault: 'power-after-send',
      measured: ['state', 'storage'],
      threshold: 'at least one node is seen down after its message',
      otherwise: '`no node sent a matching message`',
    },
  ],
  text: ({ nodes, attempts }) =>
    `senders among ${nodesText(nodes)} (${count(attempts.length, 'attempt')}, repeated)`,
  narrower: ({ params }) =>
    simplerSteps(params.attempts, { slowSyncMs: 0, away: 'partition', victims: 'first' }).map(
      (attempts) => ({ params: { attempts } }),
    ),
});

function evidenceOf(steps: readonly ScriptStep[], mechanism: string): Evidence {
  const cuts = steps.filter((step) => 'message' in step);
  const unsynced = cuts.filter((cut) => cut['unsynced'] === true);
  const types = inOrder(unsynced.map((cut) => String(cut['message'])));
  const listed =
    types.length > LISTED_TYPES_MAX ? [...types.slice(0, LISTED_TYPES_MAX), '…'] : types;
  const after = types.length === 0 ? '' : ` (after ${listed.join(', ')})`;
  const summary =
    cuts.length === 0
      ? 'no node sent a matching message'
      : `${count(cuts.length, 'power cut')}, ${unsynced.length} with unsynced writes${after}`;
  return { effective: cuts.length > 0, summary, mechanism, measurements: { steps: [...steps] } };
}
