// The command that resumes a sweep. Its arguments are stored, so that a later report can print it.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseStoredJson } from '../../run/stored/stored-json.ts';
import { readStoredTest, writeWholeFile } from '../../run/stored/stored-run.ts';
import { RECORDED_CONFIG } from '../../sweep/recorded-files.ts';
import type { SweepOutcome } from '../../sweep/types.ts';
import { commandLine, needsPrefix } from '../repeat-command.ts';
import { ifReadable } from './if-readable.ts';

const ARGUMENTS_FILE = 'resume.json';

/** `words` are the arguments of `ordeal sweep`, apart from `--resume`. */
export function storeResumeArguments(directory: string, words: readonly string[]): void {
  writeWholeFile(join(directory, ARGUMENTS_FILE), `${JSON.stringify(words)}\n`);
}

export function resumeCommand(
  { directory, results }: SweepOutcome,
  shownDirectory: string,
  words: readonly string[],
): string {
  // The recording supplied the secrets, so the shell that started the sweep may lack them.
  const [run] = isRecorded(directory) ? results.runs : [];
  const test = run && ifReadable(() => readStoredTest(join(directory, run.directory)));
  const command = commandLine(['sweep', ...words, '--resume', shownDirectory]);
  return test ? needsPrefix(test.spec) + command : command;
}

/** Null if the arguments are not known, as for a sweep of a campaign or of the library. */
export function storedResumeCommand(outcome: SweepOutcome, shownDirectory: string): string | null {
  const path = join(outcome.directory, ARGUMENTS_FILE);
  const words = existsSync(path) ? ifReadable(() => parseStoredJson(path)) : null;
  if (Array.isArray(words)) return resumeCommand(outcome, shownDirectory, words.map(String));
  return isRecorded(outcome.directory) ? resumeCommand(outcome, shownDirectory, []) : null;
}

function isRecorded(directory: string): boolean {
  return existsSync(join(directory, RECORDED_CONFIG));
}
