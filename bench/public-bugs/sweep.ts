// Which public bugs of database libraries the level `core` finds, and whether their fixes pass.
//
//   npm run build && npx tsx bench/public-bugs/sweep.ts [NAME...] [OPTIONS] [-- SWEEP FLAGS]
//
//   --release buggy|fixed   default: both
//   --runtime sim|docker    default: sim, which needs PostgreSQL and Redis on this machine
//   --dir DIR               keeps the projects and their runs (default: a temporary directory)
//
// It exits with 1 if a bug is missed or a fixed release is not valid.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { SweepResults } from '../../src/sweep/types.ts';
import { findBug, findingText, select, splitArguments, sweepCore } from '../support/core-sweep.ts';
import { buildStandIns } from '../support/images.ts';
import { BUGS, type PublicBug } from './bugs.ts';
import { install, RELEASES, type Release } from './install.ts';

const OUTCOMES = ['found', 'missed', 'passed', 'false alarm', 'inconclusive'] as const;
type Outcome = (typeof OUTCOMES)[number];

const { args, flags } = splitArguments();
const { values, positionals } = parseArgs({
  args,
  allowPositionals: true,
  options: {
    release: { type: 'string', multiple: true, default: [] },
    runtime: { type: 'string', default: 'sim' },
    dir: { type: 'string' },
  },
});
const names = select(positionals, Object.keys(BUGS));
const releases = select(values.release, RELEASES);
const folder = resolve(values.dir ?? mkdtempSync(join(tmpdir(), 'public-bugs-')));
const images =
  values.runtime === 'docker' ? await buildStandIns(['node', 'postgres', 'redis']) : '';

console.log(`projects in ${folder}`);
const outcomes: Outcome[] = [];
for (const name of names) {
  const bug = BUGS[name] as PublicBug;
  for (const release of releases) {
    console.log(`${name}, ${release} release ${bug[release]}`);
    const project = await install(folder, name, release);
    writeFileSync(join(project, '.env'), `${images}RESTART=${bug.restart ?? 'always'}\n`);
    const sweep = await sweepCore(project, ['--runtime', values.runtime, '--seed', '1', ...flags]);
    outcomes.push(sweep === null ? 'inconclusive' : reportOutcome(bug, release, sweep.results));
  }
}
const count = (outcome: Outcome): number => outcomes.filter((each) => each === outcome).length;
console.log(OUTCOMES.map((outcome) => `${outcome}: ${count(outcome)}`).join(', '));
if (count('found') + count('passed') < outcomes.length) process.exitCode = 1;

function reportOutcome(bug: PublicBug, release: Release, results: SweepResults): Outcome {
  if (release === 'fixed') {
    for (const each of results.violations) console.log(`  false alarm: ${findingText(each)}`);
    if (results.verdict === 'unknown') return 'inconclusive';
    return results.verdict === 'valid' ? 'passed' : 'false alarm';
  }
  const found = findBug(results, bug.symptom);
  console.log(found === undefined ? '  missed' : `  found: ${findingText(found)}`);
  for (const each of results.violations) {
    if (each !== found) console.log(`  other finding: ${findingText(each)}`);
  }
  return found === undefined ? 'missed' : 'found';
}
