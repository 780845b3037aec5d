// Transactions that read and write registers. Counterpart: jepsen.tests.cycle.wr.

import { registerModelsChecker } from '../checkers/elle/register-soundness.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { OperationsOf } from './client-types.ts';
import { registerTransaction, transactions } from './transactions.ts';
import { consistencyOf, type Workload } from './workload.ts';

export const rwRegister: Workload = {
  name: 'rw-register',
  summary: 'transactions that read and write registers; strictly serializable by default',
  promise: 'multi-key transactions are isolated; needs no lists',
  settings: ['consistency', 'bufferedWrites'],
  operations: { txn: registerTransaction } satisfies OperationsOf<'rw-register'>,
  create: (options) => ({
    ...transactions(options, 'w'),
    checkers: [registerModelsChecker(consistencyOf(options.settings)), statsChecker],
    required: ['txn'],
  }),
};
