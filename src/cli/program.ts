// The command line with all of its commands.

import type { Command as Program } from 'commander';
import type { CommandContext } from './command.ts';
import { commandGroups } from './commands/index.ts';
import type { ExitCode } from './exit-codes.ts';
import { createParser } from './parser.ts';

/** `onDone` receives the exit code of the command that ran. */
export function createProgram(context: CommandContext, onDone: (code: ExitCode) => void): Program {
  return createParser(commandGroups, context, onDone);
}
