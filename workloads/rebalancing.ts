// Registers that move: nodes join and leave while keys are read and written, and tell which of them
// keep what. No counterpart in Jepsen, whose membership nemesis changes clusters from outside.

import { linearizable } from '../checkers/linearizable/checker.ts';
import { casRegister } from '../checkers/linearizable/models/register.ts';
import { ownershipChecker } from '../checkers/ownership.ts';
import { restrictedTo } from '../checkers/restricted.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { Json, JsonObject } from '../src/base/json.ts';
import type { Random } from '../src/base/random.ts';
import { evolve } from '../src/generator/evolve.ts';
import { weightedMix } from '../src/generator/mix.ts';
import { phases } from '../src/generator/phases.ts';
import type { OperationsOf } from './client-types.ts';
import { finalReads, readsUntilAgreed } from './final-reads.ts';
import { keyedOperations } from './keyed-operations.ts';
import { drawPlainOperation, plainRegister } from './plain-registers.ts';
import type { Workload } from './workload.ts';

/** Of 100 operations so many are the operator's: a node joins, one leaves, or somebody looks. */
const OPERATOR = 3;
const DRAWS = 1_000;

export const rebalancing: Workload = {
  name: 'rebalancing',
  summary: 'reads and writes of single keys while nodes join and leave and keys move',
  promise:
    'keys stay linearizable while they move, movement is minimal, and nodes agree on ownership',
  operations: {
    read: { ...plainRegister.read, summary: 'reads a key' },
    write: plainRegister.write,
    join: {
      summary: 'adds a spare node',
      key: false,
      takes: 'an integer that selects the node',
      gives: 'its name',
      refused: 'keys are still moving, or there is no spare',
    },
    leave: {
      summary: 'removes a node, which keeps running',
      key: false,
      takes: 'an integer that selects the node',
      gives: 'its name',
      refused: 'keys are still moving, or too few nodes would remain',
    },
    owners: {
      summary: 'reads a node’s view of key ownership',
      key: false,
      takes: null,
      gives:
        '`{version, isMoving, owners, most}`: the nodes of each key range, and the maximum ranges per node',
      idempotent: true,
    },
  } satisfies OperationsOf<'rebalancing'>,
  create: (options) => {
    const { random, concurrency } = options;
    const touched = new Set<string>();
    const operator = evolve<null>({
      random: random.fork('operator'),
      start: null,
      draw: (draws) => ({ op: drawChange(draws), state: null }),
    });
    return {
      generator: weightedMix(random.fork('mix'), [
        {
          weight: 100 - OPERATOR,
          generator: keyedOperations(options, touched, drawPlainOperation),
        },
        { weight: OPERATOR, generator: operator },
      ]),
      final: () =>
        phases(
          readsUntilAgreed([{ f: 'owners' }], concurrency, isAtRest),
          finalReads([...touched]),
        ),
      checkers: [
        restrictedTo(['read', 'write'], linearizable({ model: casRegister({ strict: true }) })),
        ownershipChecker,
        statsChecker,
      ],
      required: ['read', 'write', 'owners'],
    };
  },
};

const isAtRest = (owners: Json): boolean => (owners as JsonObject | null)?.['isMoving'] === false;

function drawChange(random: Random) {
  const f = random.pick(['join', 'leave', 'owners']);
  return f === 'owners' ? { f } : { f, value: random.int(DRAWS) };
}
