// Shows whether accepting one flaw of the sensitivity test's stores hides another.
//
//   npx tsx bench/findings/pairs.ts DIRECTORY
//
// It simulates each flaw with three seeds and each pair with one, which takes about an hour. Runs
// that DIRECTORY already has are only checked again.

import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import type { RunResults } from '../../src/results/run.ts';
import { idsOfRun } from '../../src/run/findings/findings.ts';
import { outcomeOfRun } from '../../src/run/judging/outcome.ts';
import { gate } from '../../src/verdict/gate.ts';
import { merge } from '../../src/verdict/outcome.ts';
import { suggestEntries } from '../../src/verdict/suggested-entries.ts';
import { FLAWS, QUORUM_FLAWS } from '../../test/sensitivity/store/switches.ts';

const ROOT = join(import.meta.dirname, '../..');
const STORES = { mapping: Object.keys(FLAWS), leaderless: Object.keys(QUORUM_FLAWS) };
/** These need a write in flight as a fault begins. The others are faster to simulate at a low rate. */
const NEED_DEFAULT_RATE = ['keeps-divergent-suffix', 'retries-forwarded-write', 'false-failure'];

const [, , cwd = ''] = process.argv;
if (cwd === '') throw new Error('expected a directory for the runs');
cpSync(join(ROOT, 'test/sensitivity/store'), cwd, { recursive: true, force: false });
for (const [system, flaws] of Object.entries(STORES)) await printTable(system, flaws);

async function resultsOf(
  system: string,
  flaws: readonly string[],
  seed: number,
): Promise<RunResults> {
  const out = `rec/${flaws.length === 1 ? `${flaws[0]}.${seed}` : flaws.join('+')}`;
  const rate = flaws.some((flaw) => NEED_DEFAULT_RATE.includes(flaw)) ? '' : ' --rate 20';
  const options = `flaw=${flaws[0]},second-flaw=${flaws[1] ?? 'none'}`;
  const command = existsSync(join(cwd, out, 'latest/results.json'))
    ? `check ${out}/latest`
    : `run ${system} --runtime sim --option ${options} --seed ${seed} --out ${out}${rate}`;
  const words = [join(ROOT, 'bin/ordeal.mjs'), ...command.split(' '), '--json'];
  const { stdout } = await execa(process.execPath, words, { cwd, reject: false });
  return JSON.parse(stdout).results;
}

/** `x`: a new finding fails the gate. `?`: a gap fails it. `=`: it passes. */
function markOf(results: RunResults, alone: readonly RunResults[]): string {
  const known = suggestEntries(gate(merge(alone.map((each) => outcomeOfRun(each))))).map(
    (entry) => ({
      ...entry,
      expires: '9',
      strict: false,
    }),
  );
  const { status } = gate(outcomeOfRun(results), { expect: 'valid', known, today: '' });
  return status === 'invalid' ? 'x' : status === 'unknown' ? '?' : '=';
}

async function printTable(system: string, flaws: readonly string[]): Promise<void> {
  const pairs = new Map<string, RunResults>();
  console.log(`\n${system}: the row's printed entries apply, and the column's flaw is also on`);
  for (const [row, flaw] of flaws.entries()) {
    const alone: RunResults[] = [];
    for (const seed of [1, 2, 3]) alone.push(await resultsOf(system, [flaw], seed));
    for (const other of flaws.slice(row + 1)) {
      const results = await resultsOf(system, [flaw, other], 1);
      pairs.set(`${flaw} ${other}`, results).set(`${other} ${flaw}`, results);
    }
    const marks = flaws.map((other) => {
      const results = pairs.get(`${flaw} ${other}`);
      return results === undefined ? '.' : markOf(results, alone);
    });
    const bySeed = alone.map((each) => idsOfRun(each).toSorted().join(', ') || 'none');
    const shown = new Set(bySeed).size === 1 ? bySeed[0] : bySeed.join(' | ');
    console.log(`${marks.join('')} ${row + 1} ${flaw}: ${shown}`);
  }
}
