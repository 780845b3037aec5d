#!/usr/bin/env node
// The entry of `ordeal`: runs the command line, prints what went wrong, and leaves with the right
// code.

import { CommanderError, type Command as Program } from 'commander';
import { expectedError } from '../base/host/system-error.ts';
import { packageVersion } from '../base/package-root.ts';
import { redactUncaught } from '../base/secrets/active.ts';
import type { CommandContext } from './command.ts';
import { listCommand } from './commands/list.ts';
import { type ExitCode, exitCodeOfError, exitCodes } from './exit-codes.ts';
import { describeFailure, failureLines } from './failure.ts';
import { createOutput, type Output } from './output.ts';
import { createParser, usageErrorOf } from './parser.ts';

const { argv, stdout, stderr, env } = process;
const words = argv.slice(2);
/** The flags after `--` belong to another program. */
const ownWords = words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
const output = createOutput({ stdout, stderr, env });

process.on('exit', () => output.live?.clear());
// Nobody awaited it: a bug, and whatever is going on cannot be trusted any more.
process.on('uncaughtException', (error) => process.exit(fail(output, redactUncaught(error))));
process.on('unhandledRejection', (error) => process.exit(fail(output, redactUncaught(error))));

process.exit(await main());

async function main(): Promise<ExitCode> {
  let exitCode: ExitCode = exitCodes.valid;
  const program = await programFor({ output, version: packageVersion() }, (code) => {
    exitCode = code;
  });
  try {
    if (words.length === 0) {
      program.outputHelp({ error: true });
      return exitCodes.usage;
    }
    await program.parseAsync(words, { from: 'user' });
    return exitCode;
  } catch (error) {
    if (!(error instanceof CommanderError)) return fail(output, error);
    // Help and version are what was asked for.
    return error.exitCode === 0 ? exitCodes.valid : fail(output, usageErrorOf(error));
  }
}

/**
 * The options of most commands refer to the bundled systems, workloads and checkers. `--version`,
 * `list` and `check` need none of those, and start in half the time without them.
 */
async function programFor(
  context: CommandContext,
  onDone: (code: ExitCode) => void,
): Promise<Program> {
  const [first = ''] = words;
  if ([listCommand.name, '--version', '-V'].includes(first)) {
    return createParser([{ heading: 'Commands', commands: [listCommand] }], context, onDone);
  }
  if (first === 'check') {
    const { checkCommand } = await import('./commands/check.ts');
    return createParser([{ heading: 'Commands', commands: [checkCommand] }], context, onDone);
  }
  if (ownWords.includes('--code-coverage')) {
    // V8 must count before the systems are loaded, and parsing the options loads them.
    await (await import('../base/block-counter.ts')).threadBlockCounter();
  }
  const { createProgram } = await import('./program.ts');
  return createProgram(context, onDone);
}

/** Prints what went wrong, and says which code to leave with. */
function fail(to: Output, error: unknown): ExitCode {
  const exitCode = exitCodeOfError(expectedError(error) ?? error);
  to.live?.clear();
  for (const line of failureLines(error)) to.progress(line);
  if (ownWords.includes('--json')) to.json({ exitCode, error: describeFailure(error) });
  return exitCode;
}
