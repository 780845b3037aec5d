// The registry of commands: the program, its help, the README and completion come from it.

import { judgedNames } from '../check/workload-names.ts';
import type { Command, CommandGroup } from '../command.ts';
import { checkOptions } from '../options/check.ts';
import { bisectCommand } from './bisect.ts';
import { campaignCommand } from './campaign.ts';
import { checkCommand } from './check.ts';
import { cleanCommand } from './clean.ts';
import { compareCommand } from './compare.ts';
import { completionCommand } from './completion.ts';
import { coverageCommand } from './coverage.ts';
import { doctorCommand } from './doctor.ts';
import { explainCommand } from './explain.ts';
import { exportCommand } from './export.ts';
import { huntCommand } from './hunt.ts';
import { imagesCommand } from './images.ts';
import { initCommand } from './init.ts';
import { listCommand } from './list.ts';
import { maelstromCommand } from './maelstrom.ts';
import { mergeCommand } from './merge.ts';
import { observeCommand } from './observe.ts';
import { openCommand } from './open.ts';
import { replayCommand } from './replay.ts';
import { reportCommand } from './report.ts';
import { runCommand } from './run.ts';
import { runsCommand } from './runs.ts';
import { selftestCommand } from './selftest.ts';
import { serveCommand } from './serve.ts';
import { shrinkCommand } from './shrink.ts';
import { submitCommand } from './submit.ts';
import { sweepCommand } from './sweep.ts';
import { validateCommand } from './validate.ts';
import { verifyCommand } from './verify.ts';

/** The workload names are added here, so that `ordeal check` can start without the workloads. */
const completedCheckCommand: Command = {
  ...checkCommand,
  options: { ...checkOptions, workload: { ...checkOptions.workload, choices: judgedNames } },
};

/** In the order of `ordeal --help --all`. */
export const commandGroups: readonly CommandGroup[] = [
  {
    heading: 'Getting started',
    commands: [runCommand, initCommand, validateCommand, explainCommand, openCommand],
  },
  {
    heading: 'Find and reproduce bugs',
    commands: [
      sweepCommand,
      huntCommand,
      replayCommand,
      shrinkCommand,
      verifyCommand,
      bisectCommand,
    ],
  },
  {
    heading: 'Other tests',
    commands: [completedCheckCommand, maelstromCommand, observeCommand, selftestCommand],
  },
  {
    heading: 'Stored runs',
    commands: [runsCommand, serveCommand, reportCommand, compareCommand, coverageCommand],
  },
  {
    heading: 'CI and campaigns',
    commands: [campaignCommand, mergeCommand, submitCommand, exportCommand],
  },
  {
    heading: 'Setup and reference',
    commands: [
      listCommand,
      doctorCommand,
      imagesCommand,
      cleanCommand,
      completionCommand(() => commands),
    ],
  },
];

export const commands: readonly Command[] = commandGroups.flatMap((group) => group.commands);
