// Executes one run for a command: shows its progress and writes its report.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Execution, executeRun } from '../../launch/execute.ts';
import { span } from '../../report/line.ts';
import type { RunObserver, RunOutcome } from '../../run/types.ts';
import { saveCode } from '../coverage/code.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';
import { storeReport } from './report.ts';
import { startRunView } from './view.ts';

/** Like `performRun`, and stores the code coverage with the run. */
export async function performCoveredRun(output: Output, execution: Execution): Promise<RunOutcome> {
  const { recordCode } = await import('../../search/record-code.ts');
  const { system } = execution.chosen;
  const [outcome, files] = await recordCode(system, () => performRun(output, execution));
  saveCode(output, outcome.directory, outcome.spec.system, files);
  return outcome;
}

/** Rejects like `executeRun`. */
export async function performRun(
  output: Output,
  execution: Execution,
  observer: RunObserver = {},
): Promise<RunOutcome> {
  const view = startRunView(output, execution.planned.spec);
  let outcome: RunOutcome | undefined;
  try {
    outcome = await executeRun(execution, { ...view.observer, ...observer });
    return outcome;
  } finally {
    view.close();
    storeReport(output, execution.directory, outcome?.results);
    // A run without a result prints no `Files` line, although its error may refer to a log.
    const logs = join(execution.directory, 'nodes');
    if (outcome === undefined && existsSync(logs))
      output.progress([span('dim', 'logs  '), ` ${shownPath(logs)}`]);
  }
}
