// What `ordeal explain` and `ordeal shrink` make of planted bugs: for each, the first seed that
// finds it under the settings of its entry. Needs the built command.
// `npm run build && npx tsx bench/hunt/baked-in.ts FILE [SYSTEM|BUG]`: FILE keeps what was
// measured, and what is in it already is not measured again.

import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import type { Origin } from '../../src/origin.ts';
import { packageRoot } from '../../src/package-root.ts';
import { originSentences } from '../../src/report/origin.ts';
import type { RunResults, RunSpec } from '../../src/run/types.ts';
import type { RunSize } from '../../src/search/shrink/size.ts';
import { systems } from '../../systems/index.ts';
import { machine } from '../support/measure.ts';
import { cpuSeconds } from '../support/processor-time.ts';
import { wordsOf } from '../support/words.ts';

const CORES = 2;
/** Between two looks at what a process has used. */
const LOOK_MS = 50;
/** No entry promises more. */
const SEEDS_MAX = 20;
/** What is easy to read. */
const SMALL = { faults: 3, operations: 12 };

interface Row {
  readonly system: string;
  readonly bug: string;
  readonly seed: number;
  readonly explained: { readonly seconds: number; readonly sentences: readonly string[] };
  readonly shrunk: {
    readonly seconds: number;
    readonly signature: string;
    readonly before: RunSize;
    readonly after: RunSize;
  };
}

const [file = '', only = 'all'] = wordsOf('FILE [SYSTEM|BUG]');
const rows: Row[] = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).rows : [];
const say = (line: string): boolean => process.stdout.write(`${line}\n`);

say(
  `${JSON.stringify(machine())}; seconds are CPU time divided by ${CORES}: what ${CORES} idle cores take`,
);
for (const system of systems.values()) {
  for (const bug of system.bugs) {
    if (!['all', system.name, bug.name].includes(only)) continue;
    const known = rows.find((row) => row.system === system.name && row.bug === bug.name);
    const row = known ?? (await measure(system.name, bug.name));
    if (known === undefined) rows.push(row);
    writeFileSync(file, `${JSON.stringify({ machine: machine(), rows }, null, 2)}\n`);
    say(textOf(row));
  }
}
const small = rows.filter(({ shrunk: { after } }) => isSmall(after)).length;
say(
  `${small} of ${rows.length} end with at most ${SMALL.faults} faults and ${SMALL.operations} operations`,
);

async function measure(system: string, bug: string): Promise<Row> {
  const out = mkdtempSync(join(tmpdir(), 'ordeal-baked-in-'));
  try {
    const { spec, results, directory } = await firstFailure(system, bug, out);
    const explained = await ordeal(['explain', directory, '--jobs', String(CORES)]);
    const { origin } = explained.printed as { origin: Origin };
    const shrunk = await ordeal(['shrink', directory, '--jobs', String(CORES), '--out', out]);
    const { signature, before, after } = shrunk.printed as Row['shrunk'];
    return {
      ...{ system, bug, seed: spec.seed },
      explained: {
        seconds: explained.seconds,
        sentences: originSentences(origin, results.faults),
      },
      shrunk: { seconds: shrunk.seconds, signature, before, after },
    };
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

/** What `ordeal run --json` prints of a run. */
interface Printed {
  readonly spec: RunSpec;
  readonly results: RunResults;
  readonly directory: string;
}

async function firstFailure(system: string, bug: string, out: string): Promise<Printed> {
  for (let seed = 1; seed <= SEEDS_MAX; seed++) {
    const settings = ['--runtime', 'sim', '--bug', bug, '--seed', String(seed), '--out', out];
    const run = (await ordeal(['run', system, ...settings])).printed as Printed;
    if (run.results.verdict === 'invalid') return run;
  }
  throw new Error(`${SEEDS_MAX} seeds do not find ${bug}`);
}

async function ordeal(
  words: readonly string[],
): Promise<{ readonly printed: unknown; readonly seconds: number }> {
  const cli = join(packageRoot(), 'dist/cli.mjs');
  const command = execa(process.execPath, [cli, ...words, '--json'], { reject: false });
  let seconds = 0;
  const looks = setInterval(() => {
    seconds = (cpuSeconds(command.pid) ?? seconds * CORES) / CORES;
  }, LOOK_MS);
  const { stdout, stderr } = await command.finally(() => clearInterval(looks));
  if (stdout === '') throw new Error(`ordeal ${words.join(' ')}: ${stderr}`);
  return { printed: JSON.parse(stdout), seconds };
}

function isSmall({ faults, operations }: RunSize): boolean {
  return faults <= SMALL.faults && operations <= SMALL.operations;
}

function textOf({ system, bug, seed, explained, shrunk }: Row): string {
  const size = ({ operations, faults, nodes }: RunSize): string =>
    `${operations} operations, ${faults} faults, ${nodes} nodes`;
  return [
    `\n${system} ${bug}, seed ${seed}: ${shrunk.signature}`,
    ...explained.sentences.map((sentence) => `  ${sentence}`),
    `  explained in ${explained.seconds.toFixed(0)} s`,
    `  shrunk in ${shrunk.seconds.toFixed(0)} s from ${size(shrunk.before)} to ${size(shrunk.after)}`,
  ].join('\n');
}
