// Registers whose copies may differ for a while, and on which all come to agree.

import { agreementChecker } from '../checkers/agreement.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { OperationsOf } from './client-types.ts';
import { readsUntilAgreed } from './final-reads.ts';
import { keyedOperations } from './keyed-operations.ts';
import { drawPlainOperation, plainRegister } from './plain-registers.ts';
import type { Workload } from './workload.ts';

export const eventual: Workload = {
  name: 'eventual',
  summary: 'reads and writes of single keys; eventually consistent',
  promise: 'all nodes converge once writes stop',
  operations: plainRegister satisfies OperationsOf<'eventual'>,
  create: (options) => {
    const touched = new Set<string>();
    return {
      generator: keyedOperations(options, touched, drawPlainOperation),
      final: () =>
        readsUntilAgreed(
          [...touched].map((key) => ({ f: 'read', key })),
          options.concurrency,
        ),
      checkers: [agreementChecker, statsChecker],
      required: ['read', 'write'],
    };
  },
};
