// Requests that somebody spreads over nodes, some of which are taken out for maintenance. No
// counterpart in Jepsen.

import { balanceChecker } from '../checkers/balance.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { Json, JsonObject } from '../src/base/json.ts';
import type { Random } from '../src/base/random.ts';
import { eachThread } from '../src/generator/each-thread.ts';
import { type Drawn, evolve } from '../src/generator/evolve.ts';
import { weightedMix } from '../src/generator/mix.ts';
import type { Op } from '../src/history/types.ts';
import type { OperationsOf } from './client-types.ts';
import { type Errand, finalErrands, IN_PEACE_MAX } from './final-reads.ts';
import { NOT_OFFERED, type Workload } from './workload.ts';

/** Of 100 operations so many are the operator's. */
const OPERATOR = 2;
/** Of so many of these one takes a node out, or lets it in again. */
const TALLIES = 4;
const DRAWS = 1_000;

/** The number of the node that is out, or that may be; null where all are in. */
interface Maintenance {
  readonly out: number | null;
  readonly isAnswered: boolean;
}

export const balancing: Workload = {
  name: 'balancing',
  summary: 'load-balanced requests while nodes are drained and restored',
  promise: 'requests are distributed according to the scheme, and never to a drained node',
  operations: {
    request: {
      summary: 'sends a request that any node can serve',
      key: false,
      takes: 'a unique integer',
      gives: '`{value, by}`: the same number, and the node that served it',
      idempotent: true,
    },
    drain: {
      optional: true,
      summary: 'stops a node from taking requests',
      key: false,
      takes: 'an integer that selects the node',
      gives: 'its name',
      idempotent: true,
    },
    restore: {
      optional: true,
      summary: 'ends the drain',
      key: false,
      takes: 'the same number',
      gives: 'its name',
      idempotent: true,
    },
    tally: {
      optional: true,
      summary: 'reads a balancer’s counters',
      key: false,
      takes: null,
      gives:
        '`{life, requests, retries, percent, reserve, fairness, shares, sharesSinceChange, open, waiting}`: see systems/load-balancer/README.md',
      idempotent: true,
    },
  } satisfies OperationsOf<'balancing'>,
  create: ({ random }) => ({
    generator: weightedMix(random.fork('mix'), [
      {
        weight: 100 - OPERATOR,
        generator: evolve<number>({
          random: random.fork('requests'),
          start: 1,
          draw: (_, number) => ({ op: { f: 'request', value: number }, state: number + 1 }),
        }),
      },
      {
        weight: OPERATOR,
        generator: evolve<Maintenance>({
          random: random.fork('operator'),
          start: { out: null, isAnswered: true },
          draw: maintain,
          after: noteMaintenance,
        }),
      },
    ]),
    final: () => eachThread(finalErrands([untilNothingIsOpen([])])),
    checkers: [balanceChecker, statsChecker],
    required: ['request'],
  }),
};

/** One node at a time is out, as far as anybody knows. */
function maintain(random: Random, state: Maintenance): Drawn<Maintenance> {
  if (!state.isAnswered || !random.chance(1, TALLIES)) return { op: { f: 'tally' }, state };
  if (state.out !== null) {
    return { op: { f: 'restore', value: state.out }, state: { ...state, isAnswered: false } };
  }
  const out = random.int(DRAWS);
  return { op: { f: 'drain', value: out }, state: { out, isAnswered: false } };
}

function noteMaintenance(state: Maintenance, { f, type }: Op): Maintenance {
  if (type === 'invoke' || f === 'tally') return state;
  const isIn = f === 'restore' && type === 'ok';
  return { out: isIn ? null : state.out, isAnswered: true };
}

/**
 * `busy`: the lives that told of something open when they were last heard. Where a question gets
 * lost another balancer may answer, and what that has open says nothing of them.
 */
function untilNothingIsOpen(busy: readonly Json[]): Errand {
  const errand: Errand = {
    op: { f: 'tally' },
    attemptsMax: IN_PEACE_MAX,
    after: ({ type, value, error }) => {
      if (type !== 'ok') return error?.code === NOT_OFFERED ? null : errand;
      const { life = null, open = {} } = (value ?? {}) as JsonObject;
      if (Object.values(open as JsonObject).some((number) => number !== 0)) {
        return busy.includes(life) ? errand : untilNothingIsOpen([...busy, life]);
      }
      const left = busy.filter((other) => other !== life);
      if (left.length === 0) return null;
      return left.length === busy.length ? errand : untilNothingIsOpen(left);
    },
  };
  return errand;
}
