// What `ordeal explain` and `ordeal shrink` make of planted bugs: for each, the first seed in which
// clients see it under the settings of its entry. Needs the built command.
// `npm run build && npx tsx bench/hunt/baked-in.ts FILE [SYSTEM|BUG]`: FILE keeps what was
// measured, and what is in it already is not measured again.

import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import type { Verdict } from '../../checkers/checker.ts';
import { packageRoot } from '../../src/base/package-root.ts';
import { count } from '../../src/base/text.ts';
import { bundled } from '../../src/registry/registry.ts';
import { originSentences } from '../../src/report/origin.ts';
import type { Cause, Origin } from '../../src/run/origin.ts';
import { RunFile, type StoredTest } from '../../src/run/stored-run.ts';
import type { RunResults, RunSpec } from '../../src/run/types.ts';
import type { RunSize } from '../../src/search/shrink/size.ts';
import { simulate } from '../../src/search/simulate.ts';
import { machine, quantile } from '../support/measure.ts';
import { cpuSeconds } from '../support/processor-time.ts';
import { storeRows } from '../support/rows.ts';
import { wordsOf } from '../support/words.ts';

const CORES = 2;
/** What is found does not depend on it, and each further thread compiles everything once more. */
const ONE_THREAD = ['--jobs', '1'];
/** Between two looks at what a process has used. */
const LOOK_MS = 50;
/** What is easy to read. */
const SMALL = { faults: 3, operations: 12 };

interface Row {
  readonly system: string;
  readonly bug: string;
  readonly seed: number;
  readonly explained: {
    readonly seconds: number;
    /** The first thing that is named; `no fault`: most futures of the start fail without any. */
    readonly names: Cause['what']['kind'] | 'no fault' | 'nothing';
    readonly sentences: readonly string[];
  };
  readonly shrunk: {
    readonly seconds: number;
    readonly signature: string;
    readonly before: Size;
    readonly after: Size;
    /** Of the smallest run where the bug is switched off; `invalid` would blame a right system. */
    readonly withoutBug: Verdict;
  };
}

type Size = Pick<RunSize, 'operations' | 'faults' | 'nodes'>;

const [file = '', only = 'all'] = wordsOf('FILE [SYSTEM|BUG]');
const rows: Row[] = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).rows : [];
const say = (line: string): boolean => process.stdout.write(`${line}\n`);

say(
  `${JSON.stringify(machine())}; seconds are CPU time divided by ${CORES}: what ${CORES} idle cores take`,
);
for (const system of bundled.systems.values()) {
  for (const bug of system.bugs) {
    if (!['all', system.name, bug.name].includes(only)) continue;
    const known = rows.find((row) => row.system === system.name && row.bug === bug.name);
    const row = known ?? (await measure(system.name, bug.name, bug.seedsMax));
    if (known === undefined) {
      rows.push(row);
      storeRows(file, {}, rows);
    }
    say(textOf(row));
  }
}
say(summary());

async function measure(system: string, bug: string, seedsMax: number): Promise<Row> {
  const out = mkdtempSync(join(tmpdir(), 'ordeal-baked-in-'));
  try {
    const { spec, results, directory } = await firstFailure([system, '--bug', bug], seedsMax, out);
    const explained = await explain(directory, results);
    return { system, bug, seed: spec.seed, explained, shrunk: await shrink(directory, out) };
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

async function explain(directory: string, { faults }: RunResults): Promise<Row['explained']> {
  const { printed, seconds } = await ordeal(['explain', directory, ...ONE_THREAD]);
  const { origin } = printed as { origin: Origin };
  const [{ hits = 0, of = 1 } = {}] = origin.curve;
  const names = origin.causes[0]?.what.kind ?? (2 * hits >= of ? 'no fault' : 'nothing');
  return { seconds, names, sentences: originSentences(origin, faults) };
}

async function shrink(from: string, out: string): Promise<Row['shrunk']> {
  const { printed, seconds } = await ordeal(['shrink', from, ...ONE_THREAD, '--out', out]);
  const { signature, before, after, directory } = printed as Row['shrunk'] & { directory: string };
  const { spec }: StoredTest = JSON.parse(readFileSync(join(directory, RunFile.test), 'utf8'));
  const { results } = await simulate({ ...spec, bugs: [] }, { registry: bundled });
  const sizeOf = ({ operations, faults, nodes }: Size): Size => ({ operations, faults, nodes });
  const sizes = { before: sizeOf(before), after: sizeOf(after) };
  return { seconds, signature, ...sizes, withoutBug: results.verdict };
}

/** What `ordeal run --json` prints of a run. */
interface Printed {
  readonly spec: RunSpec;
  readonly results: RunResults;
  readonly directory: string;
}

/** An invariant objects before any fault has done harm, and there would be none to name. */
async function firstFailure(what: string[], seedsMax: number, out: string): Promise<Printed> {
  const settings = ['--runtime', 'sim', '--invariants', 'off', '--out', out];
  for (let seed = 1; seed <= seedsMax; seed++) {
    const run = (await ordeal(['run', ...what, ...settings, '--seed', `${seed}`]))
      .printed as Printed;
    if (run.results.verdict === 'invalid') return run;
  }
  throw new Error(`${seedsMax} seeds do not find ${what.join(' ')}`);
}

async function ordeal(
  words: readonly string[],
): Promise<{ readonly printed: unknown; readonly seconds: number }> {
  const cli = join(packageRoot(), 'dist/cli.mjs');
  const command = execa(process.execPath, [cli, ...words, '--json'], { reject: false });
  let used = 0;
  const looks = setInterval(() => {
    used = cpuSeconds(command.pid) ?? used;
  }, LOOK_MS);
  const { stdout, stderr } = await command.finally(() => clearInterval(looks));
  if (stdout === '') throw new Error(`ordeal ${words.join(' ')}: ${stderr}`);
  return { printed: JSON.parse(stdout), seconds: Math.round((10 * used) / CORES) / 10 };
}

function isSmall({ faults, operations }: Size): boolean {
  return faults <= SMALL.faults && operations <= SMALL.operations;
}

function textOf({ system, bug, seed, explained, shrunk }: Row): string {
  const size = ({ operations, faults, nodes }: Size): string =>
    [count(operations, 'operation'), count(faults, 'fault'), count(nodes, 'node')].join(', ');
  return [
    `\n${system} ${bug}, seed ${seed}: ${shrunk.signature}`,
    ...explained.sentences.map((sentence) => `  ${sentence}`),
    `  explained in ${explained.seconds.toFixed(0)} s`,
    `  shrunk in ${shrunk.seconds.toFixed(0)} s from ${size(shrunk.before)} to ${size(shrunk.after)}`,
    `  without the bug that is ${shrunk.withoutBug}`,
  ].join('\n');
}

function summary(): string {
  const tally = (words: readonly string[]): string =>
    [...new Set(words)]
      .map((word) => `${word} ${words.filter((other) => other === word).length}`)
      .join(', ');
  const times = (part: 'explained' | 'shrunk'): string => {
    const seconds = rows.map((row) => row[part].seconds);
    return `${part} in ${quantile(seconds, 0.5)} s in the median, ${quantile(seconds, 1)} s at most`;
  };
  const small = rows.filter(({ shrunk }) => isSmall(shrunk.after)).length;
  return [
    `\n${times('explained')}; named: ${tally(rows.map(({ explained }) => explained.names))}`,
    `${times('shrunk')}; without the bug: ${tally(rows.map(({ shrunk }) => shrunk.withoutBug))}`,
    `${small} of ${rows.length} end with at most ${SMALL.faults} faults and ${SMALL.operations} operations`,
  ].join('\n');
}
