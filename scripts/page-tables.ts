// The parts of the pages that are made from the registries: texts by the name of their markers,
// page by page.

import { type CatalogueEntry, catalogue } from '../src/cli/catalogue.ts';
import type { CatalogueName } from '../src/cli/catalogue-names.ts';
import { type Command, flagUsage } from '../src/cli/command.ts';
import { commands } from '../src/cli/commands/index.ts';
import { exitCodeMeanings, exitCodes } from '../src/cli/exit-codes.ts';
import { openRegistry } from '../src/registry/open.ts';
import { bundled } from '../src/registry/registry.ts';
import { suiteNames } from '../src/registry/suites.ts';
import { findingRecord, TRACK_RECORD_COMMAND, trackRecord } from './track-record.ts';

/** Markdown by marker: `<!-- systems:begin -->` … `<!-- systems:end -->`. */
export type Texts = ReadonlyMap<string, string>;

/** What there is, with all that the registries say of it. */
export function bundledTables(): Texts {
  return tablesOf(['systems', 'workloads', 'nemeses', 'checkers', 'invariants'], wholeTable);
}

export function plantedBugTables(): Texts {
  const sections = [...bundled.systems.values()].map(({ name: system, bugs }) => {
    const rows = bugs.map(({ name, breaks, workload, nemesis }) => [
      code(name),
      breaks,
      workload,
      nemesis.join(',') || 'none',
    ]);
    return `## ${system}\n\n${table(['name', 'guarantee and bug', 'workload', 'nemesis'], rows)}`;
  });
  return new Map([['bugs', sections.join('\n\n')]]);
}

const withDatabases = await openRegistry({ config: null, suites: suiteNames });

export function findingTable(): Texts {
  return tablesOf(['findings'], wholeTable, withDatabases);
}

export function trackRecordTables(): Texts {
  const databases = [...withDatabases.suites.values()];
  const text = ({ heads, rows }: ReturnType<typeof trackRecord>) => table(heads, rows);
  return new Map([
    ['findings', text(findingRecord(databases, false))],
    ['controls', text(findingRecord(databases, true))],
    ['track-record', `\`${TRACK_RECORD_COMMAND}\`\n\n${text(trackRecord())}`],
  ]);
}

export function commandTables(): Texts {
  const codes = Object.entries(exitCodes).map(([name, number]) => [
    String(number),
    exitCodeMeanings[name as keyof typeof exitCodes],
  ]);
  return new Map([
    ['commands', commands.map(commandText).join('\n\n')],
    ['exit-codes', table(['code', 'meaning'], codes)],
  ]);
}

function tablesOf(
  names: readonly CatalogueName[],
  text: (entries: readonly CatalogueEntry[]) => string,
  registry = bundled,
): Texts {
  const wanted = catalogue(registry).filter(({ name }) => names.includes(name));
  return new Map(wanted.map(({ name, entries }) => [name, text(entries)]));
}

function wholeTable(entries: readonly CatalogueEntry[]): string {
  const labels = [...new Set(entries.flatMap(({ details }) => Object.keys(details)))];
  return table(
    ['name', 'description', ...labels],
    entries.map(({ name, summary, details }) => [
      code(name),
      summary,
      ...labels.map((label) => details[label] ?? ''),
    ]),
  );
}

function commandText(command: Command): string {
  const operands = command.operands.map(({ name, required, variadic }) => {
    const shown = variadic ? `${name}…` : name;
    return required ? ` <${shown}>` : ` [${shown}]`;
  });
  const rows = Object.entries(command.options).map(([key, row]) => [
    code(flagUsage(key, row)),
    row.summary,
    row.kind === 'value' ? (row.shown ?? '') : '',
  ]);
  return [
    `## ${code(`ordeal ${command.name}${operands.join('')}`)}`,
    '',
    `${command.summary.replace(/^./, (letter) => letter.toUpperCase())}.`,
    '',
    ...(rows.length === 0 ? [] : [table(['option', 'meaning', 'default'], rows), '']),
    '```',
    ...command.examples.map(({ line, what }) => `npx ordeal ${line}   # ${what}`),
    '```',
  ].join('\n');
}

export function table(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.map(cell).join(' | ')} |`;
  return [line(heads), `|${heads.map(() => '---').join('|')}|`, ...rows.map(line)].join('\n');
}

/**
 * A bar would end the cell, also between backticks; angle brackets outside of them would be taken
 * for HTML.
 */
function cell(text: string): string {
  const escaped = text.replaceAll('|', '\\|');
  return escaped.startsWith('`') ? escaped : escaped.replaceAll('<', '&lt;');
}

function code(text: string): string {
  return `\`${text}\``;
}

/** Merges the rows that differ only in their first cell. */
export function groupedRows(rows: readonly (readonly string[])[]): readonly (readonly string[])[] {
  const names = new Map<string, Set<string>>();
  for (const [name = '', ...rest] of rows) {
    const key = rest.join('\n');
    names.set(key, (names.get(key) ?? new Set<string>()).add(name));
  }
  return [...names].map(([key, group]) => [[...group].join(', '), ...key.split('\n')]);
}
