// Writes `report.html` into the directory of a sweep.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { scenarioOf } from '../../../nemeses/index.ts';
import type { AppliedGate } from '../../campaign/types.ts';
import {
  RunFile,
  readStoredPlan,
  readStoredTest,
  writeWholeFile,
} from '../../run/stored/stored-run.ts';
import type { SweepOutcome } from '../../sweep/types.ts';
import { sweepPage } from '../sweep/html.ts';
import { shownViolations } from '../sweep/violation-sections.ts';
import type { ScenarioPlan } from '../sweep/words.ts';
import { ifReadable } from './if-readable.ts';
import { readStrips, readWitnesses, runReader } from './read-strips.ts';
import { storedResumeCommand } from './resume-command.ts';
import { storedRepeat } from './stored-repeat.ts';
import { readSweepAssets, writeReport } from './write-report.ts';

/**
 * Returns the path of the report. Also writes the reports of the runs that show a violation or were
 * inconclusive. The other runs can be hundreds, so they are linked only if they have a report.
 */
export function writeSweepReport(
  outcome: SweepOutcome,
  shownDirectory: string,
  gate?: AppliedGate,
): string {
  const { results, directory } = outcome;
  const read = runReader(outcome);
  const strips = readStrips(outcome, read);
  const witnesses = readWitnesses(outcome, shownViolations({ results, gate }), read);
  const notable = new Set([
    ...witnesses.flatMap((each) => each?.run ?? []),
    ...results.violations.map(({ run }) => run),
    ...results.runs.filter(({ verdict }) => verdict === 'unknown').map((run) => run.directory),
  ]);
  for (const run of notable) {
    ifReadable(() => writeReport(join(directory, run), join(shownDirectory, run)));
  }
  const linkOf = (run: string): string | null =>
    existsSync(join(directory, run, RunFile.report))
      ? `${encodeURIComponent(run)}/${RunFile.report}`
      : null;
  const repeats = repeatCommands(outcome, shownDirectory);
  const plans = scenarioPlans(outcome, shownDirectory);
  const resumeCommand = storedResumeCommand(outcome, shownDirectory);
  const path = join(directory, RunFile.report);
  writeWholeFile(
    path,
    sweepPage(
      {
        results,
        directory: shownDirectory,
        repeats,
        plans,
        strips,
        witnesses,
        linkOf,
        gate,
        resumeCommand,
      },
      readSweepAssets(),
    ),
  );
  return path;
}

/** The command that reproduces each violation; null if its run was removed or is corrupt. */
export function repeatCommands(
  { results, directory }: SweepOutcome,
  shownDirectory: string,
): readonly (string | null)[] {
  return results.violations.map(({ run }) =>
    ifReadable(() => {
      const { spec, source } = readStoredTest(join(directory, run));
      return storedRepeat(spec, join(shownDirectory, run), source?.config);
    }),
  );
}

/** The plan of each violation; null if it has no scenarios, was removed or is corrupt. */
export function scenarioPlans(
  { results, directory }: SweepOutcome,
  shownDirectory: string,
): readonly (ScenarioPlan | null)[] {
  return results.violations.map(({ run }) => {
    const plan = ifReadable(() => readStoredPlan(join(directory, run))) ?? [];
    const scenarios = plan.flatMap((fault) => scenarioOf(fault) ?? []);
    if (scenarios.length === 0) return null;
    const url = `${encodeURIComponent(run)}/${RunFile.plan}`;
    return { path: join(shownDirectory, run, RunFile.plan), url, scenarios };
  });
}
