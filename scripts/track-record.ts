// The track record: what `ordeal selftest` found, from the document that it keeps.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { medianOf } from '../src/base/median.ts';
import { packageRoot } from '../src/base/package-root.ts';
import { type FindingRow, isOfSame } from '../src/cli/selftest-record.ts';
import type { SelftestRow } from '../src/search/selftest.ts';
import type { Finding, System } from '../src/system/system.ts';
import { systems } from '../systems/index.ts';

interface TrackRecord {
  readonly findings?: readonly FindingRow[];
  readonly tables: readonly { readonly system: string; readonly rows: readonly SelftestRow[] }[];
}

interface Table {
  readonly heads: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** A row for each finding of databases, or for each control. */
export function findingRecord(databases: readonly System[], areControls: boolean): Table {
  const { findings: measured = [] } = readRecord();
  const rowOf = (system: string, finding: Finding): readonly string[] => {
    const { name, workload, nemesis, violation } = finding;
    const row = measured.find((each) => isOfSame(each, { system, finding: name, violation }));
    const median = medianOf(row?.seconds ?? []);
    return [
      system,
      `\`${name}\``,
      workload,
      nemesis.join(', ') || 'none',
      row === undefined ? 'not measured yet' : shownIn(row),
      median === null ? '' : `${median.toFixed(0)} s`,
      row?.version ?? '',
    ];
  };
  const isWanted = ({ violation }: Finding): boolean => (violation === null) === areControls;
  const outcome = areControls ? 'valid' : 'reproduced';
  return {
    heads: ['system', 'recipe', 'workload', 'faults', outcome, 'median', 'version'],
    rows: databases.flatMap(({ name, findings = [] }) =>
      findings.filter(isWanted).map((finding) => rowOf(name, finding)),
    ),
  };
}

function shownIn({ confirmed, runs, unknown }: FindingRow): string {
  return `${confirmed}/${runs}${unknown === 0 ? '' : `, ${unknown} unknown`}`;
}

/** A row for each bundled system, over all of its planted bugs. */
export function trackRecord(): Table {
  const record = readRecord();
  const rows = [...systems.values()].map(({ name, bugs }) => {
    const measured = rowsOf(record, name);
    const under = (profile: string): string =>
      rateOf(measured.filter((row) => row.bug !== null && row.profile === profile));
    const falsePositives = rateOf(measured.filter((row) => row.bug === null));
    return [name, String(bugs.length), under('entry'), under('mixed'), falsePositives];
  });
  return { heads: ['system', 'bugs', 'listed faults', 'mixed faults', 'false positives'], rows };
}

/** Looks up how many seeds detected a planted bug under its declared faults. */
export function detectionRates(): (system: string, bug: string) => string {
  const record = readRecord();
  return (system, bug) =>
    rateOf(rowsOf(record, system).filter((row) => row.bug === bug && row.profile === 'entry'));
}

function rowsOf({ tables }: TrackRecord, system: string): readonly SelftestRow[] {
  return tables.find((table) => table.system === system)?.rows ?? [];
}

function readRecord(): TrackRecord {
  const path = join(packageRoot(), 'bench/track-record.json');
  if (!existsSync(path)) return { tables: [] };
  return JSON.parse(readFileSync(path, 'utf8')) as TrackRecord;
}

function rateOf(rows: readonly SelftestRow[]): string {
  const seeds = rows.reduce((sum, row) => sum + row.seeds, 0);
  const found = rows.reduce((sum, row) => sum + row.found, 0);
  return seeds === 0 ? 'not measured yet' : `${found}/${seeds}`;
}
