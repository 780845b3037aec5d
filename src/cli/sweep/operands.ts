// Separates the system and the test command of `ordeal sweep [SYSTEM] [-- COMMAND]`.

import { UsageError } from '../../base/errors.ts';
import { isYaml } from '../../config/find-config.ts';
import { registryFor } from '../../registry/open.ts';
import { findSystem } from '../../registry/registry.ts';
import type { SweepOptions } from '../options/sweep.ts';

export interface SweepOperands {
  readonly named: string | undefined;
  /** The command and its arguments; empty without one. */
  readonly words: readonly string[];
}

export async function readOperands(
  named: string | undefined,
  trailing: readonly string[],
  { config, resume, runtime, urlVariable }: SweepOptions,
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
    const hint = 'omit the command: the sweep has stored its actions';
    throw new UsageError({ message: '--resume cannot be combined with a command', hint });
  }
  if (runtime === 'sim') {
    const message = 'a command needs real ports, and a simulation has none';
    throw new UsageError({ message, hint: 'omit --runtime sim' });
  }
  return { named, words: trailing };
}

async function isSystem(word: string, config: string | null): Promise<boolean> {
  if (isYaml(word)) return true;
  return findSystem(word, await registryFor([word], config, { areJudged: true })) !== undefined;
}
