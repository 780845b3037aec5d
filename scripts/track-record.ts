// The track record: what `ordeal selftest` found, from the document that it keeps.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { medianOf } from '../src/base/median.ts';
import { packageRoot } from '../src/base/package-root.ts';
import { type FindingRow, isOfSame } from '../src/cli/selftest-record.ts';
import type { SelftestRow } from '../src/search/selftest.ts';
import type { Finding, System } from '../src/system/system.ts';
import { systems } from '../systems/index.ts';

/** How the stored document is made anew. */
export const TRACK_RECORD_COMMAND = 'npx ordeal selftest --jobs 2 --record bench/track-record.json';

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
      ...(violation === null ? [] : [violation]),
      row === undefined ? 'not measured yet' : shownIn(row),
      median === null ? '' : `${median.toFixed(0)} s`,
      row?.version ?? '',
    ];
  };
  const isWanted = ({ violation }: Finding): boolean => (violation === null) === areControls;
  const outcome = areControls ? ['valid'] : ['anomaly', 'reproduced'];
  return {
    heads: ['system', 'finding', 'workload', 'faults', ...outcome, 'median', 'version'],
    rows: databases.flatMap(({ name, findings = [] }) =>
      findings.filter(isWanted).map((finding) => rowOf(name, finding)),
    ),
  };
}

function shownIn({ confirmed, runs, unknown }: FindingRow): string {
  return `${confirmed}/${runs}${unknown === 0 ? '' : `, ${unknown} unknown`}`;
}

/** Heads and rows of the table: a row for each planted bug, then one for each correct system. */
export function trackRecord(): Table {
  const { tables } = readRecord();
  const profiles = [
    ...new Set(tables.flatMap(({ rows }) => rows.map(({ profile }) => profile))),
  ].filter((profile) => profile !== 'entry');
  const heads = ['system', 'planted bug', 'detected', 'first seed', 'median'];
  const rows = [...systems.values()].flatMap((system) => {
    const measured = tables.find((table) => table.system === system.name)?.rows ?? [];
    const bugs = system.bugs.map((bug) => {
      const own = measured.filter((row) => row.bug === bug.name);
      return [system.name, `\`${bug.name}\``, ...bugCells(own, profiles)];
    });
    return [...bugs, [system.name, 'false positives', ...correctCells(measured, profiles)]];
  });
  return { heads: [...heads, ...profiles], rows };
}

function readRecord(): TrackRecord {
  const path = join(packageRoot(), 'bench/track-record.json');
  if (!existsSync(path)) return { tables: [] };
  return JSON.parse(readFileSync(path, 'utf8')) as TrackRecord;
}

/** The bug's own entry in three cells, then a rate for each profile. */
function bugCells(rows: readonly SelftestRow[], profiles: readonly string[]): readonly string[] {
  const entry = rows.find((row) => row.profile === 'entry');
  if (entry === undefined) return ['not measured yet', '', '', ...profiles.map(() => '')];
  const { firstSeed, medianSeconds } = entry;
  return [
    rateOf([entry]),
    firstSeed === null ? 'never' : String(firstSeed),
    medianSeconds === null ? '' : `${medianSeconds.toFixed(1)} s`,
    ...profiles.map((profile) => {
      const row = rows.find((each) => each.profile === profile);
      // A profile that is the entry's own is not run twice.
      return row === undefined ? '–' : rateOf([row]);
    }),
  ];
}

function correctCells(
  rows: readonly SelftestRow[],
  profiles: readonly string[],
): readonly string[] {
  const correct = rows.filter((row) => row.bug === null);
  const under = (profile: string): string =>
    rateOf(correct.filter((row) => row.profile === profile));
  return [under('entry'), '', '', ...profiles.map(under)];
}

function rateOf(rows: readonly SelftestRow[]): string {
  const seeds = rows.reduce((sum, row) => sum + row.seeds, 0);
  const found = rows.reduce((sum, row) => sum + row.found, 0);
  return seeds === 0 ? '' : `${found}/${seeds}`;
}
