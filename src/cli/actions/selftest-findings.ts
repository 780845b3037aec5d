// What `ordeal selftest` does with databases: is what is known of them still so? Each finding is
// run in real time until it shows, each control once; or both as often as is asked for, which gives
// their rates.

import pLimit from 'p-limit';
import { hostTimestamp } from '../../base/clock.ts';
import { InterruptedError } from '../../base/errors.ts';
import { medianOf } from '../../base/median.ts';
import { FINDING_TRIES } from '../../launch/attempts.ts';
import { versionMismatch, versionOf } from '../../launch/finding-version.ts';
import { findingNamed } from '../../registry/named.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import type { Registry } from '../../registry/registry.ts';
import { type Line, span } from '../../report/line.ts';
import { runDefaults } from '../../run/defaults.ts';
import { createRunDirectory } from '../../run/stored/stored-run.ts';
import { type ChosenRuntime, chooseRuntime } from '../../runtime/choose-runtime.ts';
import { chooseParts } from '../../spec/choose-parts.ts';
import { planRun } from '../../spec/plan-run.ts';
import type { Finding, System } from '../../system/system.ts';
import type { CommandContext } from '../command.ts';
import { continueInside } from '../continue-inside.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { holdAgainst } from '../finding.ts';
import type { SelftestOptions } from '../options/selftest.ts';
import { performRun } from '../run/perform.ts';
import { addToRecord, type FindingRow, isOfSame, readRecord, withRow } from '../selftest-record.ts';
import { interruptible } from '../signals.ts';

/** What all runs have in common. */
interface Testing extends Pick<SelftestOptions, 'seeds' | 'seed'> {
  readonly context: CommandContext;
  readonly registry: Registry;
  readonly signal: AbortSignal;
  /** Told after each run. */
  readonly onRun: (row: FindingRow) => void;
}

export async function testFindings(
  context: CommandContext,
  registry: Registry,
  systems: readonly System[],
  { seeds, seed, json, jobs, finding: names, record }: SelftestOptions,
): Promise<ExitCode> {
  const { output } = context;
  const progress = (text: string) => output.progress([span('dim', 'note  '), ` ${text}`]);
  const wanted: { readonly fresh: FindingRow; readonly runtime: ChosenRuntime }[] = [];
  for (const system of systems) {
    const { findings = [] } = system;
    const chosen = names.length === 0 ? findings : names.map((name) => findingNamed(name, system));
    if (chosen.length === 0) continue;
    const runtime = await chooseRuntime('auto', [nodeKindOf(system)], { progress, continueInside });
    wanted.push(...chosen.map((finding) => ({ fresh: unmeasured(system, finding), runtime })));
  }
  const before = record === null ? [] : (readRecord(record).findings ?? []);
  // Of runs that go on side by side nobody could tell which line is whose.
  const quiet = { ...context, output: { ...output, progress: () => undefined, live: null } };
  const rows = await interruptible(output, (signal) => {
    const limit = pLimit(jobs);
    const testing = {
      ...{ context: jobs === 1 ? context : quiet, registry, signal, seeds, seed },
      onRun(row: FindingRow) {
        if (record === null) return;
        addToRecord(record, { findings: withRow(readRecord(record).findings ?? [], row) });
      },
    };
    return limit.map(wanted, async ({ fresh, runtime }) => {
      const start = before.find((each) => isOfSame(each, fresh)) ?? fresh;
      const row = await testFinding(start, runtime, testing);
      output.progress(rowLine(row));
      return row;
    });
  });
  const exitCode = rows.some(isBroken) ? exitCodes.invalid : exitCodes.valid;
  if (json) output.json({ exitCode, findings: rows });
  else output.result(rows.map(rowLine));
  return exitCode;
}

function unmeasured({ name: system }: System, { name: finding, violation }: Finding): FindingRow {
  return {
    ...{ system, finding, violation, version: null },
    ...{ runs: 0, confirmed: 0, unknown: 0, seconds: [] },
  };
}

/** Goes on from the runs that there are, until there are enough. */
async function testFinding(
  start: FindingRow,
  { runtime }: ChosenRuntime,
  testing: Testing,
): Promise<FindingRow> {
  const { context, registry, signal, seeds, seed: firstSeed, onRun } = testing;
  const chosen = chooseParts({ system: start.system, finding: start.finding }, registry);
  const finding = findingNamed(start.finding, chosen.system);
  const runsMax = seeds ?? (start.violation === null ? 1 : FINDING_TRIES);
  let row = start;
  // Without a number of runs, the first that shows it is enough.
  while (row.runs < runsMax && (seeds !== null || row.confirmed === 0)) {
    if (signal.aborted) throw new InterruptedError({ message: 'the self-test was interrupted' });
    const seed = firstSeed + row.runs;
    const planned = await planRun(chosen, runtime, seed);
    const directory = createRunDirectory(runDefaults.out, start.system, hostTimestamp(), seed);
    const { results } = await performRun(context.output, {
      chosen,
      planned,
      runtime,
      directory,
      signal,
    });
    const { isSo } = holdAgainst(finding, results);
    const ms = Object.values(results.durationsMs).reduce((sum, each) => sum + each, 0);
    row = {
      ...row,
      version: versionOf(results.nodes) ?? row.version,
      runs: row.runs + 1,
      confirmed: row.confirmed + Number(isSo),
      unknown: row.unknown + Number(results.verdict === 'unknown'),
      seconds: isSo ? [...row.seconds, Math.round(ms / 1_000)] : row.seconds,
    };
    onRun(row);
  }
  const mismatch = versionMismatch(finding, row.version);
  if (mismatch !== null) {
    context.output.progress([span('dim', 'note  '), ` ${row.system} ${row.finding}: ${mismatch}`]);
  }
  return row;
}

/** A run that shows nothing speaks for nobody. */
function isBroken({ violation, runs, confirmed, unknown }: FindingRow): boolean {
  return confirmed === 0 || (violation === null && confirmed + unknown < runs);
}

const NAME_WIDTH = 32;

function rowLine(row: FindingRow): Line {
  const { system, finding, violation, runs, confirmed, unknown, seconds } = row;
  const median = medianOf(seconds);
  const took = median === null ? '' : `, ${median.toFixed(0)} s`;
  const silent = unknown === 0 ? '' : `, ${unknown} unknown`;
  return [
    span(isBroken(row) ? 'invalid' : 'valid', isBroken(row) ? 'broken' : 'ok    '),
    `  ${`${system} ${finding}`.padEnd(NAME_WIDTH)} ${confirmed} of ${runs}${silent}${took}  `,
    span('dim', violation ?? 'control: no violation expected'),
  ];
}
