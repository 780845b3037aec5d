// CPU time and peak memory of `ordeal check`, Porcupine and AWDIT on the same valid and invalid
// files. Fails if any program reports another verdict than the expected one.
//
//   npx tsx bench/check/peers.ts [--porcupine PATH] [--awdit PATH] [--only REGEXP] [--repeats 3]
//     [--tree DIRECTORY] [--inputs DIRECTORY] [--json FILE]
//
// The other flags are those of check.ts. A ratio below 1 means that Ordeal takes less. The programs
// alternate, and each is measured as a whole process, including start-up and parsing. For the files
// of a million operations, see the note on memory in usage.ts.
//
// --awdit is AWDIT's own program, in a release build. It is run as
// `PATH check --isolation LEVEL --report-mode first FILE` on a file in Plume's format, so it stops
// at the first violation, as Ordeal does. It prints the line `Consistent.` or `Inconsistent.`.
//
// --porcupine is a program that calls the Porcupine library. It is run as `PATH FILE`, and prints
// the result of `CheckOperationsTimeout`, `Ok` or `Illegal`, on a line. FILE has lines such as
//   {"client":3,"key":"k0","f":"write","arg":4,"ret":null,"call":10,"return":25}
//   {"client":5,"key":"k0","f":"read","arg":null,"ret":4,"call":20,"return":31}
// Each key is a register of integers that starts as null, and every operation returns. For a fair
// comparison, the model must partition by key, and the parser should avoid reflection.

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { packageRoot } from '../../src/base/package-root.ts';
import { type Figure, report } from '../support/measure.ts';
import { timed } from '../support/timed.ts';
import { wholeNumber } from '../support/words.ts';
import { type InputName, inputFile } from './inputs.ts';
import { ratio, refuse, type Usage, usageOf } from './usage.ts';

const VERDICT_LINES = {
  porcupine: { valid: 'Ok', invalid: 'Illegal' },
  awdit: { valid: 'Consistent.', invalid: 'Inconsistent.' },
} as const;

interface Comparison {
  readonly name: string;
  readonly input: InputName;
  readonly verdict: 'valid' | 'invalid';
  readonly ordealWords: readonly string[];
  readonly peer: keyof typeof VERDICT_LINES;
  readonly peerWords: readonly string[];
}

const comparisons: readonly Comparison[] = [
  ...(['100k', '1m'] as const).flatMap(registerComparisons),
  ...['read-committed', 'read-atomic', 'causal'].flatMap(sessionComparisons),
];

const { values: flags } = parseArgs({
  options: {
    porcupine: { type: 'string' },
    awdit: { type: 'string' },
    tree: { type: 'string', default: packageRoot() },
    only: { type: 'string', default: '' },
    repeats: { type: 'string', default: '3' },
    inputs: { type: 'string' },
    json: { type: 'string' },
  },
});
const available = comparisons.filter(({ peer }) => flags[peer] !== undefined);
const selected = available.filter(({ name }) => new RegExp(flags.only).test(name));
const repeats = wholeNumber(flags.repeats);
if (available.length === 0) refuse('expected --porcupine PATH, --awdit PATH or both');
for (const { peer } of available) {
  if (!existsSync(flags[peer] as string)) refuse(`--${peer}: ${flags[peer]} does not exist`);
}
if (repeats === 0) refuse('--repeats: expected at least 1');
if (selected.length === 0) {
  refuse(`--only matches none of these rows:\n${available.map(({ name }) => name).join('\n')}`);
}

// Node.js parses these certificates at every start, which can take 0.1 s. The check uses no TLS.
delete process.env['NODE_EXTRA_CA_CERTS'];
const inputs = flags.inputs ?? mkdtempSync(join(tmpdir(), 'ordeal-bench-peers-'));
if (flags.inputs === undefined) process.once('exit', () => rmSync(inputs, { recursive: true }));
mkdirSync(inputs, { recursive: true });
report('ordeal check, against other checkers', selected.flatMap(measure), flags.json ?? null);

function registerComparisons(size: '100k' | '1m'): Comparison[] {
  const common = {
    peer: 'porcupine',
    peerWords: [],
    ordealWords: ['--model', 'register'],
  } as const;
  return (['valid', 'invalid'] as const).map((verdict) => ({
    ...common,
    name: `register ${size} ${verdict}`,
    input: `register-${size}${verdict === 'valid' ? '' : '-stale'}.operations.jsonl`,
    verdict,
  }));
}

function sessionComparisons(level: string): Comparison[] {
  return (['valid', 'invalid'] as const).map((verdict) => ({
    name: `${level} 100k ${verdict}`,
    input: `sessions-100k${verdict === 'valid' ? '' : '-fractured'}.plume.txt`,
    verdict,
    ordealWords: ['--workload', 'rw-register', '--consistency', `${level}-biswas-enea`],
    peer: 'awdit',
    peerWords: ['check', '--isolation', level, '--report-mode', 'first'],
  }));
}

function measure(comparison: Comparison): Figure[] {
  const { name, input, verdict, ordealWords, peer } = comparison;
  process.stderr.write(`${name}\n`);
  const file = inputFile(inputs, input);
  const pairs = Array.from({ length: repeats }, () => ({
    theirs: peerUsage(comparison, file),
    ours: usageOf(flags.tree, ['check', file, ...ordealWords], verdict),
  }));
  const compared = (label: string, unit: string, field: keyof Usage): Figure[] => {
    const theirs = pairs.map((pair) => pair.theirs[field]);
    const ours = pairs.map((pair) => pair.ours[field]);
    return [
      { name: `${name}: ${label} ${peer}`, unit, values: theirs },
      { name: `${name}: ${label} ordeal`, unit, values: ours },
      ratio(`${name}: ${label} ratio`, ours, theirs),
    ];
  };
  return [...compared('CPU', 's', 'cpuSeconds'), ...compared('peak', 'MiB', 'peakMiB')];
}

function peerUsage({ peer, peerWords, verdict }: Comparison, file: string): Usage {
  const command = [resolve(flags[peer] as string), ...peerWords, file];
  const run = timed(command);
  const line = VERDICT_LINES[peer][verdict];
  assert(
    run.stdout.split('\n').includes(line),
    `expected "${line}" from ${command.join(' ')}\n${run.stdout.slice(-2_000)}${run.stderr}`,
  );
  return run;
}
