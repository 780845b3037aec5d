// Separates the system and the test command of `ordeal sweep [SYSTEM] [-- COMMAND]`.

import { UsageError } from '../../base/errors.ts';
import { isYaml } from '../../config/find-config.ts';
import { registryFor } from '../../registry/open.ts';
import { findSystem } from '../../registry/registry.ts';
import { storedResumeCommand } from '../../report/stored/resume-command.ts';
import { DEFAULT_RUNS_DIRECTORY } from '../../run/stored/runs-directory.ts';
import { findResumable } from '../../sweep/stored/find-sweep.ts';
import { readSweep } from '../../sweep/stored/stored-sweep.ts';
import type { SweepOptions } from '../options/sweep.ts';
import { shownPath } from '../shown-path.ts';

export interface SweepOperands {
  readonly named: string | undefined;
  /** The command and its arguments; empty without one. */
  readonly words: readonly string[];
}

export async function readOperands(
  named: string | undefined,
  trailing: readonly string[],
  { config, out, resume, runtime, urlVariable }: SweepOptions,
): Promise<SweepOperands> {
  const [first = ''] = trailing;
  const namesSystem =
    named === undefined && trailing.length === 1 && (await isSystem(first, config));
  if (namesSystem || trailing.length === 0) {
    if (urlVariable.length === 0) return { named: namesSystem ? first : named, words: [] };
    const hint = 'add your test command, as in -- npm test';
    throw new UsageError({ message: '--url-variable needs a command', hint });
  }
  if (resume !== undefined) {
    const hint = resumeHint(findResumable(out ?? DEFAULT_RUNS_DIRECTORY, resume));
    throw new UsageError({ message: '--resume cannot be combined with a command', hint });
  }
  if (runtime === 'sim') {
    const message = 'a command needs real ports, and a simulation has none';
    throw new UsageError({ message, hint: 'omit --runtime sim' });
  }
  return { named, words: trailing };
}

/** Omitting the command is not enough if the recording had a `--config` or a `--url-variable`. */
function resumeHint(directory: string | null): string {
  const command =
    directory &&
    storedResumeCommand({ directory, results: readSweep(directory) }, shownPath(directory));
  return `the sweep has stored its actions, so ${command ? `use \`${command}\`` : 'omit the command'}`;
}

async function isSystem(word: string, config: string | null): Promise<boolean> {
  if (isYaml(word)) return true;
  const registry = await registryFor([word], config, { areJudged: true, isForRecording: true });
  return findSystem(word, registry) !== undefined;
}
