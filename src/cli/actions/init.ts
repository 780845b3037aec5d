// What `ordeal init` does: looks around, and writes a config file.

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
    const hint = 'ordeal validate tries it out; --force writes over it';
    throw new UsageError({ message: `there is ${present} already`, hint });
  }
  const canAsk = !yes && process.stdin.isTTY && process.stderr.isTTY;
  const draft = await draftConfig(folder, canAsk ? askPort : async () => PORT_DEFAULT, without);
  if (draft === null) {
    throw new UsageError({
      message: 'there is nothing here that could be tested',
      hint: 'go to the folder of your Compose file, Dockerfile or program; or see a run first: ordeal run raft-kv',
    });
  }
  const { name, text, system, seen, hasClient } = draft;
  if (present !== undefined && present !== name) {
    const hint = `move ${present} away first: only one of them can be`;
    throw new UsageError({ message: `it would write ${name}, and there is ${present}`, hint });
  }
  writeFileSync(join(folder, name), text);
  const judged = hasClient ? '' : ', which judges whether it comes back after faults';
  const { systems } = await registryFor([system], join(folder, name));
  const missing = systems.get(system)?.missingPackages ?? [];
  const install = span('command', `npm install --save-dev ${missing.join(' ')}`);
  const steps: readonly Line[] = [
    ...(missing.length === 0 ? [] : [[install, ', which its client needs']]),
    [span('command', `npx --no ordeal validate ${system}`), ', which tries it out'],
    [span('command', `npx --no ordeal run ${system}`), judged],
  ];
  output.result([
    [`Found ${seen}; wrote ${name}.`],
    [],
    ...steps.map((step, place) => [place === 0 ? span('heading', 'Next') : '    ', '  ', ...step]),
  ]);
  return exitCodes.valid;
}

async function askPort(program: string): Promise<number> {
  const asking = createInterface({ input: process.stdin, output: process.stderr });
  try {
    const answer = await asking.question(
      `At which port does ${program} take connections? (${PORT_DEFAULT}) `,
    );
    return Number(answer) || PORT_DEFAULT;
  } finally {
    asking.close();
  }
}
