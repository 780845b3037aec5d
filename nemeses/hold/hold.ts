// Holds messages, or copies of them, and delivers them after the receiver has restarted, changed
// its role or answered a later request. This finds missing checks of terms, incarnations and ids.

import { defineNemesis, type Targeted } from '../../src/faults/vocabulary/nemesis.ts';
import type { Target } from '../../src/runtime/faults.ts';
import { nodesSchema, targetSchema } from '../parts/schemas.ts';
import { chooseTargets } from '../parts/targets.ts';
import { drawMagnitude, pickWeighted, type Weighted } from '../parts/weights.ts';
import { inOrder, nodesText } from '../parts/words.ts';
import { holdEvidence, NOTHING_LATE } from './evidence.ts';
import {
  ACTIONS,
  type Action,
  drawRounds,
  holdAsks,
  type ResolvedHold,
  rhythmOf,
} from './rounds.ts';

/** Messages to all nodes are held. `targets` are the nodes that the rounds restart or isolate. */
interface Hold extends Targeted {
  readonly params: Pick<ResolvedHold, 'roundMs' | 'withholdPercent' | 'copies'> & {
    readonly actions: readonly Action[];
  };
}

const SCENARIOS: readonly Weighted<readonly [readonly Action[], Target]>[] = [
  [4, [['isolate'], { select: 'leader' }]],
  [1, [['isolate'], { select: 'minority' }]],
  [2, [ACTIONS, { select: 'leader' }]],
  [1, [ACTIONS, { select: 'minority' }]],
  [2, [['restart'], { select: 'majority' }]],
  [1, [['restart'], { select: 'all' }]],
  [1, [[], { select: 'all' }]],
];

/** A restart ends a server's connections, so restarts alone discard most held messages. */
const SERVER_SCENARIOS = SCENARIOS.filter(([, [actions]]) => actions.join() !== 'restart');

const actionSchema = { enum: [...ACTIONS] };
const settingsSchema = {
  roundMs: { type: 'integer', minimum: 100 },
  withholdPercent: { type: 'integer', minimum: 0, maximum: 100 },
  copies: { type: 'boolean' },
};

export const hold = defineNemesis<Hold, ResolvedHold>({
  name: 'hold',
  summary: 'restarts and isolates nodes, and delivers old messages afterwards',
  onRequestOnly: true,
  huntWeight: 6,
  includes: ['packet', 'loss', 'partition', 'kill'],
  mustHitOnce: true,
  durationMs: { minimum: 6_000, maximum: 15_000 },
  draw(random, _nodes, { fileSystem }) {
    const scenarios = fileSystem === undefined ? SCENARIOS : SERVER_SCENARIOS;
    const [actions, targets] = pickWeighted(random, scenarios);
    const roundMs = Math.round(drawMagnitude(random, 500, 2_500));
    const withholdPercent = Math.round(drawMagnitude(random, 3, 50));
    return { targets, params: { actions, roundMs, withholdPercent, copies: true } };
  },
  schema: {
    targets: targetSchema,
    params: {
      type: 'object',
      required: ['actions', ...Object.keys(settingsSchema)],
      properties: { actions: { type: 'array', items: actionSchema }, ...settingsSchema },
      additionalProperties: false,
    },
  },
  problems: (fields) =>
    holdsAnything(fields)
      ? []
      : [{ field: 'params/withholdPercent', message: 'must be above 0 without copies or isolate' }],
  needs: () => ['hold-messages', 'kill'],
  resolve({ targets, params: { actions, ...settings }, at, until }, view, random) {
    const seed = random.int(2 ** 31);
    const count = Math.ceil((until - at) / settings.roundMs);
    const rounds = drawRounds(
      actions,
      count,
      () => chooseTargets(targets, view, random).nodes,
      random,
    );
    const followsLeader = targets.select === 'leader' && view.leader !== null;
    return { ...settings, seed, followsLeader, receivers: view.nodes, rounds };
  },
  resolvedSchema: {
    ...settingsSchema,
    seed: { type: 'integer' },
    followsLeader: { type: 'boolean' },
    receivers: nodesSchema,
    rounds: {
      type: 'array',
      items: {
        type: 'object',
        required: ['action', 'nodes'],
        properties: { action: actionSchema, nodes: nodesSchema },
        additionalProperties: false,
      },
    },
  },
  actors: ({ receivers }) => receivers,
  asks: (resolved) => holdAsks(resolved),
  rhythm: rhythmOf,
  healed: 'first',
  evidence: ({ seed }, context) => holdEvidence(seed, context),
  evidenceRules: [
    {
      fault: 'hold',
      measured: ['arrivals'],
      threshold: 'a message arrived after a restart, role change or later request of its receiver',
      otherwise: `\`${NOTHING_LATE}\``,
    },
  ],
  text: holdText,
  color: { light: '#1f6f6b', dark: '#86d6d0' },
  narrower,
});

function holdText({ copies, rounds, roundMs, followsLeader }: ResolvedHold): string {
  const held = copies ? 'messages and copies' : 'messages';
  const actions = ACTIONS.flatMap((action) => {
    const nodes = rounds.flatMap((round) => (round.action === action ? round.nodes : []));
    if (nodes.length === 0) return [];
    if (action === 'isolate' && followsLeader) return 'isolate the leader';
    return `${action} ${nodesText(inOrder([...new Set(nodes)]))}`;
  });
  return actions.length === 0 ? held : `${held}; rounds of ${roundMs} ms ${actions.join(' or ')}`;
}

function narrower({ targets, params }: Hold): readonly Hold[] {
  const { actions, copies, withholdPercent } = params;
  const milder = [
    ...actions.map((_, index) => ({ actions: actions.toSpliced(index, 1) })),
    ...(copies && withholdPercent > 0 ? [{ withholdPercent: 0 }, { copies: false }] : []),
  ];
  const named = targets.select === 'nodes' && targets.nodes.length > 1 ? targets.nodes : [];
  return [
    ...milder
      .map((change) => ({ targets, params: { ...params, ...change } }))
      .filter(holdsAnything),
    ...named.map(
      (_, index): Hold => ({
        targets: { select: 'nodes', nodes: named.toSpliced(index, 1) },
        params,
      }),
    ),
  ];
}

function holdsAnything({ params: { actions, copies, withholdPercent } }: Hold): boolean {
  return copies || withholdPercent > 0 || actions.includes('isolate');
}
