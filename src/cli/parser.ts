// Parses the command line and prints help: commander, set up from the records of commands.

import { type CommanderError, Help, Option, Command as Program } from 'commander';
import { UsageError } from '../base/errors.ts';
import { sanitize } from '../base/text.ts';
import { plainText } from '../report/line.ts';
import { wrapLine } from '../report/wrap.ts';
import type { Command, CommandContext, CommandGroup, OptionTexts } from './command.ts';
import { flagUsage, readOptions } from './command.ts';
import { type ExitCode, exitCodeMeanings, exitCodes } from './exit-codes.ts';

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
    .configureHelp({
      formatItem: narrowItem,
      sortSubcommands: false,
      subcommandTerm: (command) => command.name(),
    })
    .configureOutput({
      // Errors are thrown, and printed in one place for all commands (main.ts).
      outputError: () => undefined,
      getOutHelpWidth: helpColumns,
      getErrHelpWidth: helpColumns,
    })
    .exitOverride()
    .addHelpText('after', () => `\n${exitCodeHelp()}`);
  for (const { heading, commands } of groups) {
    program.commandsGroup(`${heading}:`);
    for (const command of commands) addCommand(program, command, context, onDone);
  }
  // Added last, so that it is listed in the last group.
  return program.helpCommand('help [command]', 'print the options and examples of a command');
}

const HELP_COLUMNS_MAX = 100;
/** A description beside its flag needs as much room to be read with ease. */
const BESIDE_COLUMNS_MIN = 40;

/** The terminal's width; the maximum for a pipe, or a terminal that reports 0 columns. */
function helpColumns(): number {
  const columns = process.stdout.columns || process.stderr.columns || HELP_COLUMNS_MAX;
  return Math.min(HELP_COLUMNS_MAX, Math.max(30, columns));
}

/** On a narrow terminal the description goes below its flag, and is broken between words. */
function narrowItem(
  this: Help,
  term: string,
  termWidth: number,
  description: string,
  helper: Help,
): string {
  const columns = helper.helpWidth ?? HELP_COLUMNS_MAX;
  if (description === '' || columns - termWidth - 4 >= BESIDE_COLUMNS_MIN) {
    return Help.prototype.formatItem.call(helper, term, termWidth, description, helper);
  }
  const below = helper.boxWrap(description, columns - 6).replace(/^/gm, ' '.repeat(6));
  return `  ${term}\n${below}`;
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
    .addHelpText('after', () => `\n${examplesHelp(command)}`);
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
  const { rawArgs } = program as Program & { readonly rawArgs: readonly string[] };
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

function examplesHelp(command: Command): string {
  const width = Math.max(...command.examples.map(({ line }) => line.length));
  const isWide = width > helpColumns() - BESIDE_COLUMNS_MIN;
  const lines = command.examples.flatMap(({ line, what }) => {
    if (!isWide) return [`  ordeal ${line.padEnd(width)}  ${what}`];
    // What is there to be copied stays in one piece.
    const below = wrapLine([`      ${what}`], helpColumns()).map(plainText);
    return [`  ordeal ${line}`, ...below];
  });
  return ['Examples:', ...lines].join('\n');
}

function exitCodeHelp(): string {
  const lines = Object.entries(exitCodes).flatMap(([name, code]) => {
    const meaning = exitCodeMeanings[name as keyof typeof exitCodes];
    return wrapLine([`  ${String(code).padStart(3)}  ${meaning}`], helpColumns());
  });
  return ['Exit codes:', ...lines.map(plainText)].join('\n');
}

/** What commander objects to, in our form: one line, and its suggestion as the hint. */
export function usageErrorOf(error: CommanderError): UsageError {
  const [first = '', ...rest] = error.message.split('\n');
  const suggestion = rest.join(' ').replace(/^\((.*)\)$/, '$1');
  return new UsageError({
    message: sanitize(first.replace(/^error: /, '')),
    hint: suggestion === '' ? 'ordeal --help lists commands and options' : lowerFirst(suggestion),
  });
}

function lowerFirst(text: string): string {
  return `${text[0]?.toLowerCase() ?? ''}${text.slice(1)}`;
}
