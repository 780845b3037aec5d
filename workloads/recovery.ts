// For systems that no client was written for: the run itself asks the nodes how they are, all the
// time. That shows whether the system comes back after each fault, and nothing else.

import { recoveryChecker } from '../checkers/recovery.ts';
import { statsChecker } from '../checkers/stats.ts';
import { generate } from '../src/generator/generate.ts';
import { finalOperations } from './final-reads.ts';
import type { Workload } from './workload.ts';

const HEALTH = { f: 'health' };

export const recovery: Workload = {
  name: 'recovery',
  summary: 'health checks, which must pass again after every fault; nothing else is checked',
  promise: 'the system recovers by itself; needs no client',
  needsNoClient: true,
  operations: {
    health: {
      summary: 'checks every node’s health; needs no client',
      key: false,
      takes: null,
      gives: null,
      idempotent: true,
      refused: 'a node does not respond, or the system is not serving',
    },
  },
  create: ({ random }) => ({
    generator: generate(random, () => HEALTH),
    final: () => finalOperations([HEALTH]),
    checkers: [recoveryChecker, statsChecker],
    required: ['health'],
  }),
};
