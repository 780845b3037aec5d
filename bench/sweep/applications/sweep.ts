// How long the level `core` takes for real applications, and which bugs it finds.
//
//   npm run build && npx tsx bench/sweep/applications/sweep.ts [NAME...] [--dir DIR] [-- SWEEP FLAGS]
//
// It needs Docker and Debian 12, and micromamba for Gitea. The projects and their runs stay in DIR
// (default: a temporary directory). It exits with 1 if a sweep is incomplete or misses a known bug.

import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { SweepOutcome } from '../../../src/sweep/types.ts';
import {
  findBug,
  findingText,
  type Symptom,
  select,
  splitArguments,
  sweepCore,
} from '../../support/core-sweep.ts';
import { buildStandIns, type StandIn } from '../../support/images.ts';
import { measureLoop } from '../../support/measure.ts';

interface Application {
  readonly images: readonly StandIn[];
  readonly bugs?: Readonly<Record<string, Symptom>>;
}

const APPLICATIONS: Readonly<Record<string, Application>> = {
  wordpress: {
    images: ['wordpress', 'mariadb'],
    bugs: {
      'a post is published twice after a lost reply': {
        signature: /^published-once\/duplicate-effect/,
        effects: ['lost-reply', 'clean-close'],
        call: /^INSERT INTO wp_posts/,
      },
      'a tag is dropped after a lock timeout': {
        signature: /^tagged\//,
        effects: ['error'],
        call: /^INSERT INTO wp_term_relationships/,
      },
    },
  },
  gitea: { images: ['gitea', 'postgres'] },
  miniflux: { images: ['miniflux', 'postgres'] },
};

const { args, flags } = splitArguments();
const { values, positionals } = parseArgs({
  args,
  allowPositionals: true,
  options: { dir: { type: 'string' } },
});
const names = select(positionals, Object.keys(APPLICATIONS));
const folder = resolve(values.dir ?? mkdtempSync(join(tmpdir(), 'applications-')));

console.log(`projects in ${folder}; a loop of 3e8 steps takes ${measureLoop().toFixed(1)} s`);
for (const name of names) {
  const { images, bugs = {} } = APPLICATIONS[name] as Application;
  const project = join(folder, name);
  cpSync(join(import.meta.dirname, name), project, { recursive: true });
  writeFileSync(join(project, '.env'), await buildStandIns(images));
  console.log(name);
  const sweep = await sweepCore(project, flags);
  if (sweep?.results.ending !== 'complete' || sweep.results.verdict === 'unknown')
    process.exitCode = 1;
  if (sweep === null) continue;
  console.log(`  ${secondsSinceFirstRun(sweep).toFixed(0)} s after the first start`);
  for (const violation of sweep.results.violations) console.log(`  ${findingText(violation)}`);
  for (const [bug, symptom] of Object.entries(bugs)) {
    const isFound = findBug(sweep.results, symptom) !== undefined;
    console.log(`  ${isFound ? 'found' : 'missed'}: ${bug}`);
    if (!isFound) process.exitCode = 1;
  }
}

/** The first run follows the first start and its snapshot. Without a snapshot, it includes them. */
function secondsSinceFirstRun({ directory, results }: SweepOutcome): number {
  const [first] = results.runs;
  if (first === undefined) return 0;
  const path = join(directory, first.directory, 'test.json');
  const { startedAt }: { startedAt: string } = JSON.parse(readFileSync(path, 'utf8'));
  return (Date.now() - Date.parse(startedAt)) / 1000;
}
