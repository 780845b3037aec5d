// What `ordeal report RUN` does: makes the report of a stored run again.

import { UsageError } from '../../base/errors.ts';
import { span } from '../../report/line.ts';
import { writeReport } from '../../report/stored/write-report.ts';
import { findRun, RunFile } from '../../run/stored-run.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { requireMemory } from '../run/require-memory.ts';
import { shownPath } from '../shown-path.ts';

interface ReportFlags {
  /** Milliseconds since the start of the run. */
  readonly at: number | null;
  readonly full: boolean;
  readonly out: string;
}

export async function run(
  { output }: CommandContext,
  [name = '']: readonly string[],
  { at, full, out }: ReportFlags,
): Promise<ExitCode> {
  if (full && at !== null) {
    throw new UsageError({
      message: '--at cannot be combined with --full',
      hint: 'use --at for one part of the run, or --full for all of it',
    });
  }
  const directory = findRun(out, name);
  if (full) {
    requireMemory(directory, {
      task: 'a full report of this run',
      factors: {
        [RunFile.history]: 0.5,
        [RunFile.metrics]: 3,
        [RunFile.clocks]: 4,
        [RunFile.results]: 6,
      },
      alternative: 'use --at to see one part in detail',
    });
  }
  const options = at === null ? { full } : { atNs: at * 1e6 };
  const path = writeReport(directory, shownPath(directory), options);
  output.result([[span('heading', 'Report'), `  ${shownPath(path)}`]]);
  return exitCodes.valid;
}
