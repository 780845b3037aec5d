// Executes one run for a command: shows its progress and writes its report.

import { type Execution, executeRun } from '../../launch/execute.ts';
import type { RunOutcome } from '../../run/types.ts';
import type { Output } from '../output.ts';
import { storeReport } from './report.ts';
import { startRunView } from './view.ts';

/** Rejects like `executeRun`. */
export async function performRun(output: Output, execution: Execution): Promise<RunOutcome> {
  const view = startRunView(output, execution.planned.spec);
  try {
    return await executeRun(execution, view.observer);
  } finally {
    view.close();
    storeReport(output, execution.directory);
  }
}
