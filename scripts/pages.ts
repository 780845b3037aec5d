// Which pages have parts that are made from the code, and how such a part gets into its page.

import { commandTables } from './command-tables.ts';
import { composeTables } from './compose-tables.ts';
import { configurationTables } from './configuration-tables.ts';
import { faultTables } from './evidence-table.ts';
import { modelTables } from './model-tables.ts';
import {
  bundledTables,
  findingTable,
  plantedBugTables,
  type Texts,
  trackRecordTables,
} from './page-tables.ts';
import { reasonTables } from './reason-tables.ts';
import { clientTable, serverPages } from './server-tables.ts';
import { workloadTables } from './workload-tables.ts';

/**
 * By page, as a path from the root. Transcripts are apart (see transcripts.ts): they take runs to
 * make.
 */
export const generatedPages: ReadonlyMap<string, () => Texts> = new Map([
  ['docs/reference/bundled.md', bundledTables],
  ['docs/servers/README.md', clientTable],
  ...serverPages,
  ['docs/reference/commands.md', commandTables],
  ['docs/reference/compose.md', composeTables],
  ['docs/reference/configuration.md', configurationTables],
  ['docs/reference/databases.md', findingTable],
  ['docs/reference/reasons.md', reasonTables],
  ['docs/reference/faults.md', faultTables],
  ['systems/planted-bugs.md', plantedBugTables],
  ['bench/track-record.md', trackRecordTables],
  ['docs/histories/transactions.md', modelTables],
  ['docs/reference/workloads.md', workloadTables],
]);

/**
 * Puts each text between its markers. Throws where a marker is missing: a table must not vanish
 * unseen.
 */
export function fillMarkers(document: string, texts: Texts): string {
  let filled = document;
  for (const [name, text] of texts) {
    const [begin, end] = [`<!-- ${name}:begin -->`, `<!-- ${name}:end -->`];
    const from = filled.indexOf(begin);
    const to = filled.indexOf(end);
    if (from < 0 || to < from) throw new Error(`the document lacks the markers of ${name}`);
    filled = `${filled.slice(0, from + begin.length)}\n${text}\n${filled.slice(to)}`;
  }
  return filled;
}

/** What stands between two markers of a page; undefined where they are not there. */
export function textBetween(document: string, name: string): string | undefined {
  return document.split(new RegExp(`<!-- ${name}:(?:begin|end) -->`))[1];
}

/** The names of the markers in a page, each once for its beginning. */
export function markersIn(document: string): readonly string[] {
  return [...document.matchAll(/<!-- ([a-z-]+):begin -->/g)].map(([, name]) => name as string);
}
