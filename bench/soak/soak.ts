// Peak memory and CPU time of long simulated runs under kills and partitions, through the built
// command and including the report. Each workload has five rows:
//
//   short       100,000 operations
//   short-stop  the same, with --stop-on-violation
//   long        1 million operations
//   late-bug    the same, but the system starts to lose writes shortly before the end
//   stop        the same bug, with --stop-on-violation
//
//   npx tsx bench/soak/soak.ts [--scale 1] [--only REGEXP] [--tree DIRECTORY] [--rate 500]
//     [--op-timeout 500ms] [--seed 1] [--jobs 2] [--json FILE]
//
// `--scale` multiplies the numbers of operations. `--only` selects rows by name, such as
// 'counter (short|long)'. `--tree` is a built checkout (default: this one). A lower `--rate` gives
// more faults per operation. Exits with 1 if a verdict is wrong or a row needs more than 1.5 times
// the memory of the short row with the same flags. Requires GNU time.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { packageRoot } from '../../src/base/package-root.ts';
import { type Figure, report } from '../support/measure.ts';
import { wholeNumber } from '../support/words.ts';
import { type MeasuredRun, measureRun } from './measured-run.ts';

const WORKLOADS = ['register', 'counter', 'list-append'];
const KINDS = [
  { kind: 'short', operations: 100_000, hasBug: false, stops: false },
  { kind: 'short-stop', operations: 100_000, hasBug: false, stops: true },
  { kind: 'long', operations: 1_000_000, hasBug: false, stops: false },
  { kind: 'late-bug', operations: 1_000_000, hasBug: true, stops: false },
  { kind: 'stop', operations: 1_000_000, hasBug: true, stops: true },
];
/** The bug starts this long before the end. It shows only after a kill of the first node. */
const BUG_SECONDS = 40;
const PILOT_SECONDS = 300;
/** Covers the error of the pilot run, so that a row has at least its number of operations. */
const MARGIN = 1.04;
const MEMORY_RATIO_MAX = 1.5;

const { values: flags } = parseArgs({
  options: {
    scale: { type: 'string', default: '1' },
    only: { type: 'string', default: '' },
    tree: { type: 'string', default: packageRoot() },
    rate: { type: 'string', default: '500' },
    'op-timeout': { type: 'string', default: '500ms' },
    seed: { type: 'string', default: '1' },
    jobs: { type: 'string', default: '2' },
    json: { type: 'string' },
  },
});
const all = WORKLOADS.flatMap((workload) =>
  KINDS.map((kind) => ({ ...kind, workload, name: `${workload} ${kind.kind}` })),
);
type Row = (typeof all)[number];
const rows = all.filter(({ name }) => new RegExp(flags.only).test(name));
const scale = Number(flags.scale);
if (!(scale >= 0.05)) refuse(`--scale: expected a number of at least 0.05, got "${flags.scale}"`);
const jobs = wholeNumber(flags.jobs);
if (jobs === 0) refuse('--jobs: expected at least 1');
if (rows.length === 0) refuse(`--only matches none of: ${all.map(({ name }) => name).join(', ')}`);
if (!existsSync(join(flags.tree, 'dist', 'cli.mjs'))) refuse(`${flags.tree} is not built`);

const load = ['--rate', flags.rate, '--op-timeout', flags['op-timeout'], '--seed', flags.seed];
// A run is limited by time, and clients that wait for a timeout stay below the requested rate.
const pilot = await measureRun(flags.tree, [...load, '--time-limit', `${PILOT_SECONDS}s`]);
const reachedRate = pilot.results.operations.invoked / PILOT_SECONDS;

const runs = new Map<string, MeasuredRun>();
// The slowest rows go first, so that the jobs end at about the same time.
const queue = rows.toSorted((a, b) => a.operations - b.operations);
await Promise.all(
  Array.from({ length: jobs }, async () => {
    for (let row = queue.pop(); row !== undefined; row = queue.pop()) await measureRow(row);
  }),
);
report('soak runs', rows.flatMap(figuresOf), flags.json ?? null);

async function measureRow(row: Row): Promise<void> {
  const { name, workload, hasBug } = row;
  const seconds = Math.ceil((row.operations * scale * MARGIN) / reachedRate);
  const run = await measureRun(flags.tree, [
    ...[...load, '--workload', workload, '--time-limit', `${seconds}s`],
    ...(hasBug ? ['--option', `bug-after=${seconds - BUG_SECONDS}`] : []),
    ...(row.stops ? ['--stop-on-violation'] : []),
  ]);
  const { results, peakMiB, cpuSeconds } = run;
  const { verdict, operations, faults, doubts } = results;
  console.log(
    `${name}: ${verdict}, ${operations.invoked} operations (${operations.info} indeterminate), ` +
      `${faults.length} faults in ${seconds} s; ${peakMiB.toFixed(0)} MiB, ${cpuSeconds.toFixed(1)} s CPU`,
  );
  verify(verdict === (hasBug ? 'invalid' : 'valid'), `wrong verdict ${doubts[0]?.text ?? ''}`);
  verify(operations.info > 0, 'no operation was indeterminate');
  if (hasBug) showViolation(run);
  if (row.stops && hasBug)
    verify(results.stopped !== null, 'the run did not stop at the violation');
  runs.set(name, run);
}

function figuresOf({ name, workload, kind, stops }: Row): readonly Figure[] {
  const { cpuSeconds, peakMiB } = runs.get(name) as MeasuredRun;
  const figures = [
    { name: `${name}: CPU time`, unit: 's', values: [cpuSeconds] },
    { name: `${name}: peak RSS`, unit: 'MiB', values: [peakMiB] },
  ];
  const short = runs.get(`${workload} ${stops ? 'short-stop' : 'short'}`);
  if (short === undefined || kind.startsWith('short')) return figures;
  const ratio = peakMiB / short.peakMiB;
  verify(ratio <= MEMORY_RATIO_MAX, `${name} needs ${ratio.toFixed(2)} times the memory`);
  return [...figures, { name: `${name}: peak RSS / short`, unit: '×', values: [ratio] }];
}

function showViolation({ results, output }: MeasuredRun): void {
  const { checkers, operations, faults, stopped } = results;
  const [anomaly] = Object.values(checkers).flatMap((result) =>
    result.verdict === 'invalid' ? result.anomalies : [],
  );
  if (anomaly === undefined) return;
  const events = 2 * (operations.invoked + faults.length);
  const stop = stopped === null ? '' : `; stopped at event ${stopped.index}`;
  console.log(
    `  ${anomaly.kind} in events ${Math.min(...anomaly.ops)} to ${Math.max(...anomaly.ops)} of ${events}${stop}`,
  );
  const explanation = /^What broke\n((?: .*\n){1,6})/m.exec(output)?.[1] ?? '';
  process.stdout.write(explanation);
  verify(/^ +#\d+ /m.test(explanation), 'the report shows no operation of the violation');
}

function verify(holds: boolean, problem: string): void {
  if (holds) return;
  console.log(`  FAILED: ${problem}`);
  process.exitCode = 1;
}

function refuse(message: string): never {
  console.error(message);
  process.exit(254);
}
