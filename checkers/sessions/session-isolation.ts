// The models of commit-order.ts by the names that their authors give them, for programs.

import type { History } from '../../src/history/types.ts';
import type { TransactionReport } from '../elle/report.ts';
import { checkRwRegister } from '../elle/rw-register.ts';
import type { SessionModel } from './commit-order.ts';

export type { SessionModel } from './commit-order.ts';

/**
 * Checks register transactions, treating each process as a session. Reads of aborted, intermediate
 * or unwritten values are invalid under every model. If no valid commit order exists, the anomaly
 * is `commit-order-cycle`. Equivalent to `checkRwRegister` with `read-committed-biswas-enea`,
 * `read-atomic-biswas-enea` or `causal-biswas-enea`.
 */
export function checkSessionIsolation(history: History, model: SessionModel): TransactionReport {
  return checkRwRegister(history, { consistency: [`${model}-biswas-enea`] });
}
