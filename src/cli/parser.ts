// Parses the command line: commander, set up from the records of commands.

import { type CommanderError, Option, Command as Program } from 'commander';
import { UsageError } from '../base/errors.ts';
import { hintFor } from '../base/suggest.ts';
import { sanitize } from '../base/text.ts';
import type { Command, CommandContext, CommandGroup, OptionTexts } from './command.ts';
import { flagUsage, readOptions } from './command.ts';
import type { ExitCode } from './exit-codes.ts';
import { commandHelp, helpColumns, programHelp } from './help.ts';

/** Builds the program. `onDone` is told the exit code of the command that ran. */
export function createParser(
  groups: readonly CommandGroup[],
  context: CommandContext,
  onDone: (code: ExitCode) => void,
): Program {
  const program = new Program('ordeal')
    .description('Jepsen-style fault-injection testing with deterministic simulation.')
    .version(context.version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print help')
    .configureOutput({
      // Errors are thrown, and printed in one place for all commands (main.ts).
      outputError: () => undefined,
      getOutHelpWidth: helpColumns,
      getErrHelpWidth: helpColumns,
    })
    .exitOverride();
  program.configureHelp(programHelp(() => hasAllFlag(program)));
  for (const { heading, commands } of groups) {
    program.commandsGroup(`${heading}:`);
    for (const command of commands) addCommand(program, command, context, onDone);
  }
  // Added last, so that it is listed in the last group.
  addHelpCommand(program);
  return program;
}

/** Replaces commander's own, which ignores a name after `--all`, and suggests no names. */
function addHelpCommand(program: Program): void {
  const examples = [{ line: 'help run --all', what: 'every option of run' }];
  program
    .command('help')
    .description('print the options and examples of a command')
    .argument('[command]', 'the command to describe')
    .option('--all', 'list every command or option')
    // `help run --help` describes `run`.
    .helpOption(false)
    .allowUnknownOption()
    .allowExcessArguments()
    .configureHelp(commandHelp({ name: 'help', examples }, () => true))
    .action((_name, _options, { args }: Program) => {
      const name = args.find((word) => !word.startsWith('-'));
      if (name === undefined) return program.help();
      const command = program.commands.find((each) => each.name() === name);
      if (command !== undefined) return command.help();
      const names = program.commands.map((each) => each.name());
      throw new UsageError({
        message: sanitize(`unknown command '${name}'`),
        hint: hintFor(name, names),
      });
    });
}

/**
 * `--all` is not declared as a global option: it would be taken from `clean`, which has its own,
 * and accepted without `--help`.
 */
function hasAllFlag(program: Program): boolean {
  return wordsOf(program).find((word) => word === '--all' || word === '--') === '--all';
}

function wordsOf(program: Program): readonly string[] {
  return (program as Program & { readonly rawArgs: readonly string[] }).rawArgs;
}

function addCommand(
  program: Program,
  command: Command,
  context: CommandContext,
  onDone: (code: ExitCode) => void,
): void {
  const sub = program
    .command(command.name)
    .summary(command.summary)
    .description(command.description ?? `${command.summary}.`.replace(/^./, (c) => c.toUpperCase()))
    .helpOption('-h, --help', 'print help')
    .allowExcessArguments(false)
    .configureHelp(commandHelp(command, () => hasAllFlag(program)));
  for (const { name, summary, required, variadic } of command.operands) {
    const words = variadic === true ? `${name}...` : name;
    sub.argument(required ? `<${words}>` : `[${words}]`, summary);
  }
  if (command.trailing !== undefined) {
    const { name, summary } = command.trailing;
    sub.usage(`${sub.usage()} [-- ${name}...]`).argument(`[${name}...]`, summary);
  }
  for (const [key, row] of Object.entries(command.options)) {
    const shown = row.kind === 'value' && row.shown !== undefined ? ` (default: ${row.shown})` : '';
    const short = row.short === undefined ? '' : `-${row.short}, `;
    const option = new Option(`${short}${flagUsage(key, row)}`, `${row.summary}${shown}`);
    if (row.group !== undefined) option.helpGroup(`${row.group}:`);
    if (row.kind === 'value' && row.combine !== undefined) option.argParser(collect);
    else if (row.kind === 'value') option.argParser(onlyOnce(flagUsage(key, row)));
    sub.addOption(option);
  }
  for (const [flags, hint] of Object.entries(command.refusedFlags ?? {})) {
    const option = new Option(flags).hideHelp();
    sub.addOption(option).on(`option:${option.name()}`, () => {
      throw new UsageError({ message: `${option.long} is not supported`, hint });
    });
  }
  sub.action(async () => {
    const texts = sub.opts<OptionTexts>();
    const trailing = trailingWords(command, program, sub.args);
    const operands = sub.args.slice(0, sub.args.length - trailing.length);
    const options = readOptions(command.options, texts);
    const { run } = await command.load();
    onDone(await run(context, operands, options, trailing));
  });
}

/** Commander drops the `--`, so the original words show which of `args` followed it. */
function trailingWords(
  { name, operands, trailing }: Command,
  program: Program,
  args: readonly string[],
): readonly string[] {
  if (trailing === undefined) return [];
  const rawArgs = wordsOf(program);
  const separator = rawArgs.indexOf('--', -args.length - 1);
  const words = separator < 0 ? [] : rawArgs.slice(separator + 1);
  if (args.length - words.length <= operands.length) return words;
  throw new UsageError({
    message: `too many arguments for '${name}'`,
    hint: `write -- before a ${trailing.name}`,
  });
}

function collect(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, text];
}

/** A flag that is given twice is a mistake: which of the two was meant? */
function onlyOnce(usage: string): (text: string, before: string | undefined) => string {
  return (text, before) => {
    if (before === undefined) return text;
    throw new UsageError({
      message: `${usage.split(' ')[0]} is given twice: '${before}' and '${text}'`,
      hint: 'pass the option once; separate multiple names with commas',
    });
  };
}

const HELP_HINT = 'ordeal help --all lists the commands, and ordeal help COMMAND --all the options';

/** What commander objects to, in our form: one line, and its suggestion as the hint. */
export function usageErrorOf(error: CommanderError): UsageError {
  const [first = '', ...rest] = error.message.split('\n');
  const suggestion = rest.join(' ').replace(/^\((.*)\)$/, '$1');
  return new UsageError({
    message: sanitize(first.replace(/^error: /, '')),
    hint: suggestion === '' ? HELP_HINT : lowerFirst(suggestion),
  });
}

function lowerFirst(text: string): string {
  return `${text[0]?.toLowerCase() ?? ''}${text.slice(1)}`;
}
