// What `ordeal report RUN` does: makes the report of a stored run again.

import { UsageError } from '../../base/errors.ts';
import { span } from '../../report/line.ts';
import { writeReport } from '../../report/stored/write-report.ts';
import { findRun, RunFile } from '../../run/stored/stored-run.ts';
import { findSweep } from '../../sweep/stored/find-sweep.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { requireMemory } from '../run/require-memory.ts';
import { shownPath } from '../shown-path.ts';
import { writeStoredReport } from '../stored-report.ts';

interface ReportFlags {
  /** Milliseconds since the start of the run. */
  readonly at: number | null;
  readonly full: boolean;
  readonly out: string;
}

export async function run(
  { output }: CommandContext,
  [name = '']: readonly string[],
  flags: ReportFlags,
): Promise<ExitCode> {
  const sweep = findSweep(flags.out, name);
  const path = sweep === null ? reportRun(name, flags) : reportSweep(sweep, flags);
  output.result([[span('heading', 'Report'), `  ${shownPath(path)}`]]);
  return exitCodes.valid;
}

function reportSweep(directory: string, { at, full }: ReportFlags): string {
  if (full || at !== null) {
    throw new UsageError({
      message: `${full ? '--full' : '--at'}: expected a run, got a sweep`,
      hint: `pass one of its runs, such as ${shownPath(directory)}/run-1`,
    });
  }
  return writeStoredReport(directory);
}

function reportRun(name: string, { at, full, out }: ReportFlags): string {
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
  return writeReport(directory, shownPath(directory), options);
}
