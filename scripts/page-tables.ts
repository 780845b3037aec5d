// The parts of the pages that are made from the registries: texts by the name of their markers,
// page by page.

import { type CatalogueEntry, catalogue } from '../src/cli/catalogue.ts';
import type { CatalogueName } from '../src/cli/catalogue-names.ts';
import { openRegistry } from '../src/registry/open.ts';
import { bundled } from '../src/registry/registry.ts';
import { suiteNames } from '../src/registry/suites.ts';
import { detectionRates, findingRecord, trackRecord } from './track-record.ts';

/** Markdown by marker: `<!-- systems:begin -->` … `<!-- systems:end -->`. */
export type Texts = ReadonlyMap<string, string>;

export function bundledTables(): Texts {
  const systems = [...bundled.systems.values()].map(({ name, summary, nodes, workloads }) => [
    `[${name}](../../systems/${name}/README.md)`,
    summary,
    `${nodes.default} (${nodes.minimum})`,
    workloads.join(', '),
  ]);
  return new Map([
    ['systems', table(['name', 'description', 'nodes (minimum)', 'workloads'], systems)],
    // docs/reference/faults.md has the runtimes, which depend on the kind of node.
    ...tablesOf(['nemeses'], (entries) => entryTable(entries, ['lasts'])),
    ...tablesOf(['checkers'], (entries) => entryTable(entries, [])),
    ...tablesOf(['invariants'], invariantTable),
  ]);
}

/** Invariants of the same systems share a heading row. */
function invariantTable(entries: readonly CatalogueEntry[]): string {
  const rows = entries.flatMap(({ name, summary, details }, index) => {
    const row = [code(name), summary];
    const isFirst = details['systems'] !== entries[index - 1]?.details['systems'];
    return isFirst ? [[`**${details['systems']}**`, ''], row] : [row];
  });
  return table(['name', 'property'], rows);
}

export function plantedBugTables(): Texts {
  const rateOf = detectionRates();
  const sections = [...bundled.systems.values()].map(({ name: system, bugs }) => {
    const rows = bugs.map(({ name, breaks, workload, nemesis }) => [
      code(name),
      breaks,
      workload,
      nemesis.join(',') || 'none',
      rateOf(system, name),
    ]);
    return `## ${system}\n\n${table(['name', 'guarantee and bug', 'workload', 'nemesis', 'detected'], rows)}`;
  });
  return new Map([['bugs', sections.join('\n\n')]]);
}

const withDatabases = await openRegistry({ config: null, suites: suiteNames });

export function findingTable(): Texts {
  const labels = ['system', 'shows', 'described in'];
  return tablesOf(['findings'], (entries) => entryTable(entries, labels), withDatabases);
}

const databases = [...withDatabases.suites.values()];
const recordTable = ({ heads, rows }: ReturnType<typeof trackRecord>) => table(heads, rows);

export function trackRecordTables(): Texts {
  return new Map([
    ['findings', recordTable(findingRecord(databases, false))],
    ['controls', recordTable(findingRecord(databases, true))],
    ['track-record', recordTable(trackRecord())],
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

function entryTable(entries: readonly CatalogueEntry[], labels: readonly string[]): string {
  return table(
    ['name', 'description', ...labels],
    entries.map(({ name, summary, details }) => [
      code(name),
      summary,
      ...labels.map((label) => details[label] ?? ''),
    ]),
  );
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

export function code(text: string): string {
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
