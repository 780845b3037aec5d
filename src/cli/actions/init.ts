// `ordeal init`: writes a config file for the current directory, and explains its choices.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { UsageError } from '../../base/errors.ts';
import { draftConfig } from '../../config/draft-config.ts';
import { configsIn } from '../../config/find-config.ts';
import { registryFor } from '../../registry/open.ts';
import { type Line, span } from '../../report/line.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { nextSteps } from '../next-steps.ts';

const PORT_DEFAULT = 8080;

interface InitOptions {
  readonly yes: boolean;
  readonly force: boolean;
  readonly without: readonly string[];
}

export async function run(
  { output }: CommandContext,
  _operands: readonly string[],
  { yes, force, without }: InitOptions,
): Promise<ExitCode> {
  const folder = process.cwd();
  const [present] = configsIn(folder);
  if (present !== undefined && !force) {
    const hint = 'test it with ordeal validate, or overwrite it with --force';
    throw new UsageError({ message: `${present} already exists`, hint });
  }
  const canAsk = !yes && process.stdin.isTTY && process.stderr.isTTY;
  const draft = await draftConfig(folder, canAsk ? askPort : async () => PORT_DEFAULT, without);
  if (draft === null) {
    throw new UsageError({
      message: 'found nothing to test in this directory',
      hint: 'run init in the directory of your Compose file, Dockerfile or program; for a demo, try ordeal run raft-kv',
    });
  }
  const { name, text, system, seen, choices, notes = [] } = draft;
  if (present !== undefined && present !== name) {
    const hint = `move or delete ${present} first: a directory can have only one config file`;
    throw new UsageError({ message: `cannot write ${name}: ${present} already exists`, hint });
  }
  writeFileSync(join(folder, name), text);
  const { systems } = await registryFor([system], join(folder, name));
  const steps = nextSteps(draft, systems.get(system)?.missingPackages ?? []);
  output.result([
    [`Found ${seen}; wrote ${name}.`],
    [],
    ...(choices === undefined ? [] : choiceLines(choices, name)),
    ...notes.flatMap((note) => [[span('heading', 'Note'), '  ', note], []]),
    ...steps.map((step, place) => [place === 0 ? span('heading', 'Next') : '    ', '  ', ...step]),
  ]);
  return exitCodes.valid;
}

function choiceLines(choices: readonly string[], file: string): readonly Line[] {
  const remedy = `To change this, edit nodes (faults) and clientServices (requests) in ${file}.`;
  return [...choices.map((choice) => [`  ${choice}`]), [], [remedy], []];
}

async function askPort(program: string): Promise<number> {
  const asking = createInterface({ input: process.stdin, output: process.stderr });
  try {
    const answer = await asking.question(
      `Which port does ${program} listen on? (${PORT_DEFAULT}) `,
    );
    return Number(answer) || PORT_DEFAULT;
  } finally {
    asking.close();
  }
}
