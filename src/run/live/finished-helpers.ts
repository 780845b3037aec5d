// Handles a helper that exits with code 0 after the runtime has started the cluster.

import { InputError } from '../../base/errors.ts';
import { isHelper, isPossibleJob, restartPolicyOf } from '../../registry/node-kind.ts';
import type { NodeExit } from '../../runtime/types.ts';
import type { System } from '../../system/system.ts';
import type { Failures } from './failures.ts';

/**
 * Returns false if the exit is to be handled like a node's. An unrecognised job that ends during the
 * workload may have changed the data that the checks read, so the run cannot have a verdict.
 */
export function handleFinishedHelper(
  { node, code }: NodeExit,
  system: System,
  failures: Failures,
): boolean {
  if (code !== 0 || !isHelper(system, node)) return false;
  if (restartPolicyOf(system, node)?.when === 'always') return false;
  if (!failures.hasServed) return true;
  if (!isPossibleJob(system, node)) return false;
  const message = `${node} exited with code 0 during the run, so it may be a job that the run should have waited for`;
  failures.note({ code: 'node-exited', text: message, voidsRun: true });
  failures.giveUp(
    new InputError({
      message,
      hint: 'add `x-ordeal: { job: true }` to the service in the Compose file, or `x-ordeal: { job: false }` if it should keep running',
    }),
  );
  return true;
}
