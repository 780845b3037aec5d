// Clients ask for identifiers that nobody else may ever get. Counterpart: jepsen.checker/unique-ids
// and Maelstrom's workload of that name.

import { statsChecker } from '../checkers/stats.ts';
import { uniqueIdsChecker } from '../checkers/unique-ids.ts';
import { generate } from '../src/generator/generate.ts';
import type { OperationsOf } from './client-types.ts';
import type { Workload } from './workload.ts';

export const uniqueIds: Workload = {
  name: 'unique-ids',
  summary: 'generated identifiers, which must be unique',
  promise: 'identifiers are unique',
  servedAlone: true,
  operations: {
    generate: {
      summary: 'requests an identifier',
      key: false,
      takes: null,
      gives: 'the identifier, a number or a string',
      idempotent: true,
    },
  } satisfies OperationsOf<'unique-ids'>,
  create: ({ random }) => ({
    generator: generate(random, () => ({ f: 'generate' })),
    final: null,
    checkers: [uniqueIdsChecker, statsChecker],
    required: ['generate'],
  }),
};
