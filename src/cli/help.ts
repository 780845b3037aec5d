// The two views of the help: a short one by default, and a complete one with `--all`.

import { Help, type HelpConfiguration, type Command as Program } from 'commander';
import { plainText } from '../report/line.ts';
import { wrapLine } from '../report/terminal/wrap.ts';
import { type Command, type Example, flagName } from './command.ts';
import { exitCodeMeanings, exitCodes } from './exit-codes.ts';

/** The commands of the short view, in the order in which a new user needs them. */
const MAIN_COMMANDS = [
  'init',
  'validate',
  'run',
  'sweep',
  'open',
  'explain',
  'replay',
  'shrink',
  'verify',
  'campaign',
  'doctor',
  'help',
];

/** The steps of docs/clusters/gate.md. */
const GATE_STEPS: readonly Example[] = [
  { line: 'init', what: 'describe the cluster' },
  { line: 'run', what: 'test it once' },
  { line: 'sweep --level scenarios', what: 'gate pull requests' },
  { line: 'sweep --budget 1h', what: 'sweep the other levels nightly' },
  { line: 'shrink latest', what: 'reduce a finding' },
  { line: 'verify latest', what: 'verify its fix' },
];

const layout: HelpConfiguration = {
  formatItem: narrowItem,
  subcommandTerm: (command) => command.name(),
};

// Both views filter only while formatting: commander suggests no hidden name for a misspelt one.
// Their last lines say `ordeal help`, because `npx --no ordeal --help` prints the help of npm.

export function programHelp(showsAll: () => boolean): HelpConfiguration {
  const formatHelp = (program: Program, helper: Help): string => {
    if (showsAll()) return paragraphs(format(program, helper), exitCodeHelp());
    const shown = MAIN_COMMANDS.flatMap((name) =>
      program.commands.filter((command) => command.name() === name),
    );
    const groupItems: Help['groupItems'] = (all, visible) =>
      new Map([[Object.is(all, program.commands) ? 'Commands:' : 'Options:', visible]]);
    return paragraphs(
      format(program, helper, { visibleCommands: () => shown, groupItems }),
      examplesHelp(GATE_STEPS, 'To test a cluster:'),
      exitCodeHelp(),
      'All commands: ordeal help --all',
    );
  };
  return { ...layout, formatHelp };
}

export function commandHelp(
  { name, mainOptions, examples }: Pick<Command, 'name' | 'mainOptions' | 'examples'>,
  showsAll: () => boolean,
): HelpConfiguration {
  const formatHelp = (command: Program, helper: Help): string => {
    if (mainOptions === undefined || showsAll()) {
      return paragraphs(format(command, helper), examplesHelp(examples));
    }
    const flags = [...mainOptions.map(flagName), '--help'];
    const options = helper.visibleOptions(command);
    const shown = flags.flatMap((flag) => options.filter(({ long }) => long === flag));
    const usesShownFlags = ({ line }: Example): boolean =>
      (line.match(/--[a-z][a-z-]*/g) ?? []).every((flag) => flags.includes(flag));
    return paragraphs(
      format(command, helper, {
        visibleOptions: () => shown,
        groupItems: (_, visible) => new Map([['Options:', visible]]),
      }),
      examplesHelp(examples.filter(usesShownFlags)),
      `All options: ordeal help ${name} --all`,
    );
  };
  return { ...layout, formatHelp };
}

function format(command: Program, helper: Help, view: HelpConfiguration = {}): string {
  const viewed = Object.assign(new Help(), helper, view);
  return Help.prototype.formatHelp.call(viewed, command, viewed).trimEnd();
}

function paragraphs(...texts: readonly string[]): string {
  return `${texts.join('\n\n')}\n`;
}

const HELP_COLUMNS_MAX = 100;
/** A description beside its flag needs as much room to be read with ease. */
const BESIDE_COLUMNS_MIN = 40;

/** The terminal's width; the maximum for a pipe, or a terminal that reports 0 columns. */
export function helpColumns(): number {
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

function examplesHelp(examples: readonly Example[], title = 'Examples:'): string {
  const width = Math.max(...examples.map(({ line }) => line.length));
  const isWide = width > helpColumns() - BESIDE_COLUMNS_MIN;
  const lines = examples.flatMap(({ line, what }) => {
    if (!isWide) return [`  ordeal ${line.padEnd(width)}  ${what}`];
    // The command is not wrapped, so that it can be copied.
    const below = wrapLine([`      ${what}`], helpColumns()).map(plainText);
    return [`  ordeal ${line}`, ...below];
  });
  return [title, ...lines].join('\n');
}

function exitCodeHelp(): string {
  const lines = Object.entries(exitCodes).flatMap(([name, code]) => {
    const meaning = exitCodeMeanings[name as keyof typeof exitCodes];
    return wrapLine([`  ${String(code).padStart(3)}  ${meaning}`], helpColumns());
  });
  return ['Exit codes:', ...lines.map(plainText)].join('\n');
}
