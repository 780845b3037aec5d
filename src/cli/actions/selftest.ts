// What `ordeal selftest [SYSTEM]` does: would the harness catch what it is there to catch?

import { InterruptedError, UsageError } from '../../base/errors.ts';
import { formatNumber } from '../../base/text.ts';
import { bugsNamed, nemesesNamed, systemNamed } from '../../registry/named.ts';
import { registryFor } from '../../registry/open.ts';
import { bundled } from '../../registry/registry.ts';
import { suiteNames } from '../../registry/suites.ts';
import { type Line, span } from '../../report/line.ts';
import { usualSpec } from '../../run/defaults.ts';
import { type NemesisProfile, type SelftestRow, selftest } from '../../search/selftest.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { type Standing, showWork } from '../long-work.ts';
import {
  MIXED,
  PROFILES,
  QUICK_SEEDS,
  SEEDS_MIN,
  type SelftestOptions,
} from '../options/selftest.ts';
import { addToRecord, readRecord, withTables } from '../selftest-record.ts';
import { interruptible } from '../signals.ts';
import { testFindings } from './selftest-findings.ts';

export async function run(
  context: CommandContext,
  [name]: readonly string[],
  options: SelftestOptions,
): Promise<ExitCode> {
  const { output } = context;
  const { suites, quick, json, record, world } = options;
  if (quick && record !== null) {
    const hint = '--quick does not measure detection rates; omit one of the two flags';
    throw new UsageError({ message: '--quick cannot be combined with --record', hint });
  }
  const names = name === undefined ? (suites ? suiteNames : [...bundled.systems.keys()]) : [name];
  const registry = await registryFor(names, options.config);
  const chosen = names.map((each) => systemNamed(each, registry));
  if (suites || chosen.some(({ findings = [] }) => findings.length > 0)) {
    if (quick) {
      const hint = 'use --seeds 1 to run each recipe once';
      throw new UsageError({ message: '--quick applies to planted bugs, not to recipes', hint });
    }
    return testFindings(context, registry, chosen, options);
  }
  let standing: Standing = { done: '0', share: 0 };
  const work = showWork(output, 'seeds', () => standing);
  const testing = interruptible(output, async (signal) => {
    const found: { system: string; rows: readonly SelftestRow[] }[] = [];
    for (const [place, system] of chosen.entries()) {
      const rows = await selftest({
        registry,
        system,
        base: usualSpec(system, 'sim', options.seed),
        bugs: options.bug.length === 0 ? system.bugs : bugsNamed(options.bug, system),
        profiles: profilesNamed(options.profiles ?? (quick ? [] : PROFILES)),
        seedsMin: options.seeds ?? (quick ? QUICK_SEEDS : SEEDS_MIN),
        quick,
        roughness: world,
        jobs: options.jobs,
        signal,
        onRow: (row) => output.progress(rowLine(row)),
        onSeed({ done, total, share }) {
          standing = {
            done: `${formatNumber(done)} of ${formatNumber(total)}`,
            share: (place + share) / chosen.length,
            detail: system.name,
          };
        },
      });
      found.push({ system: system.name, rows });
    }
    if (signal.aborted) throw new InterruptedError({ message: 'the self-test was interrupted' });
    return found;
  });
  const tables = await testing.finally(() => work.close());
  const broken = tables.flatMap(({ rows }) => rows.filter((row) => row.broken));
  const exitCode = broken.length === 0 ? exitCodes.valid : exitCodes.invalid;
  if (record !== null) {
    addToRecord(record, { world, tables: withTables(readRecord(record).tables ?? [], tables) });
  }
  if (json) output.json({ exitCode, world, tables });
  else output.result(tables.flatMap(({ system, rows }) => tableLines(system, rows)));
  return exitCode;
}

function profilesNamed(wanted: readonly string[]): readonly NemesisProfile[] {
  return wanted
    .filter((name) => name !== 'none')
    .map((name) => {
      if (name === MIXED.name) return MIXED;
      const [nemesis] = nemesesNamed([name], {});
      return { name, nemesis: nemesis === undefined ? [] : [nemesis.name] };
    });
}

const NAME_WIDTH = 26;

const PROFILE_WIDTH = 10;

function rowLine(row: SelftestRow): Line {
  const name = row.bug ?? 'no planted bug';
  const rate = `${row.found} of ${row.seeds}`.padStart(12);
  const inside = String(row.foundInside).padStart(9);
  const first = row.firstSeed === null ? '-' : String(row.firstSeed);
  const seconds = row.medianSeconds === null ? '-' : `${row.medianSeconds.toFixed(1)}s`;
  const unknown = row.unknown === 0 ? '' : `, ${row.unknown} unknown`;
  const about = row.bug === null ? `${row.workload}, ` : '';
  return [
    span(row.broken ? 'invalid' : 'valid', row.broken ? 'broken' : 'ok    '),
    `  ${name.padEnd(NAME_WIDTH)} ${row.profile.padEnd(PROFILE_WIDTH)} ${rate} ${first.padStart(6)} ${seconds.padStart(9)} ${inside}  `,
    span('dim', `${about}${row.nemesis.join(', ')}${unknown}`),
  ];
}

function tableLines(system: string, rows: readonly SelftestRow[]): Line[] {
  const broken = rows.filter((row) => row.broken).length;
  const verdict = broken === 0 ? 'valid' : 'invalid';
  const heads = [
    ...['planted bug'.padEnd(NAME_WIDTH), 'profile'.padEnd(PROFILE_WIDTH)],
    ...[
      'found in'.padStart(12),
      'first'.padStart(6),
      'median'.padStart(9),
      'invariant',
      ' nemesis',
    ],
  ];
  return [
    [span(verdict, verdict), `  self-test of ${system}`],
    [span('dim', `        ${heads.join(' ')}`)],
    ...rows.map(rowLine),
  ];
}
