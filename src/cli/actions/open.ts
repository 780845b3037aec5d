// What `ordeal open RUN` does: shows the report of a stored run in the browser.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { span } from '../../report/line.ts';
import { findRun, RunFile } from '../../run/stored/stored-run.ts';
import { findSweep } from '../../sweep/stored/find-sweep.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { writeStoredReport } from '../stored-report.ts';

export async function run(
  { output }: CommandContext,
  [name = '']: readonly string[],
  { out }: { readonly out: string },
): Promise<ExitCode> {
  const sweep = findSweep(out, name);
  const directory = sweep ?? findRun(out, name);
  const path = join(directory, RunFile.report);
  // A sweep may have been resumed since its report was written.
  if (sweep !== null || !existsSync(path)) writeStoredReport(directory);
  const { execa } = await import('execa');
  const [program, ...words] = opener();
  const { failed } = await execa(program, [...words, path], {
    reject: false,
    stdio: 'ignore',
    timeout: 10_000,
  });
  if (failed) {
    const note = ` ${program} could not open the report; open the file in a browser`;
    output.progress([span('unknown', 'note  '), note]);
  }
  output.result([[span('heading', 'Report'), `  ${path}`]]);
  return exitCodes.valid;
}

/** What shows a file in the user's browser. ORDEAL_OPENER names another program. */
function opener(): readonly [string, ...string[]] {
  const { ORDEAL_OPENER: own } = process.env;
  if (own !== undefined && own !== '') return [own];
  if (process.platform === 'darwin') return ['open'];
  return process.platform === 'win32' ? ['cmd', '/c', 'start', ''] : ['xdg-open'];
}
