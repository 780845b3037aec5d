// Writes a config with only the failing action beside the plan of each violation.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isMap } from 'yaml';
import { repeatCommand } from '../report/repeat-command.ts';
import { RunFile, readStoredTest, writeWholeFile } from '../run/stored/stored-run.ts';
import { RECORDED_CONFIG, REGRESSION_CONFIG } from '../sweep/recorded-files.ts';
import type { SweepOutcome } from '../sweep/types.ts';
import { LocatedFile } from '../yaml/located-file.ts';

/** The plan is valid only with the settings of its run, such as the time limit. */
function regressionCommand(run: string): string {
  return repeatCommand(readStoredTest(run).spec, RunFile.plan, REGRESSION_CONFIG);
}

/** Returns the paths of the files. They are meant to be copied into the project's directory. */
export function writeRegressions(
  { directory, results }: SweepOutcome,
  commandOf: (run: string) => string = regressionCommand,
): readonly string[] {
  const confirmed = results.violations.filter(({ isConfirmed }) => isConfirmed);
  return [...new Set(confirmed.map(({ run }) => run))]
    .filter((run) => existsSync(join(directory, run, RunFile.plan)))
    .map((run) => {
      const { document } = new LocatedFile(join(directory, RECORDED_CONFIG));
      const names = confirmed
        .filter((violation) => violation.run === run)
        .map(({ damage }) => damage?.action);
      const actions = document.getIn(['systems', results.system, 'actions']);
      // A violation without damage, such as a crash, may need any action.
      if (isMap(actions) && !names.includes(undefined))
        actions.items = actions.items.filter(({ key }) => names.includes(String(key)));
      document.delete('projectDirectory');
      document.commentBefore = [
        ' Copy this file and plan.json into the directory of your ordeal.yaml or Compose file, and run:',
        `   ${commandOf(join(directory, run))}`,
      ].join('\n');
      const path = join(directory, run, REGRESSION_CONFIG);
      writeWholeFile(path, document.toString({ lineWidth: 0 }));
      return path;
    });
}
