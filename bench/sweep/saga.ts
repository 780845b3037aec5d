// The level `core` of a checkout saga on a workflow library, in Docker. The project's variable BUG
// selects a mistake. No sweep has --bail, because it would end at a true finding in the library.
// Exits with 1 unless the correct saga's sweep ends within five minutes, and at least four mistakes fail
// with their step, confirmed alone. With names, it runs only those, and each must meet its target.
// PROJECT needs `npm install`; its `.env` may set NODE_IMAGE and POSTGRES_IMAGE to local images.
//
//   npm run build && npx tsx bench/sweep/saga.ts PROJECT [BUG…]

import { join, resolve } from 'node:path';
import { execa } from 'execa';
import type { SweepResults } from '../../src/sweep/types.ts';
import { root } from '../../test/support/imports.ts';
import { wordsOf } from '../support/words.ts';

const CORRECT = 'none';
/** The step that a finding must name. The library has a true finding of its own, which does not count. */
const STEPS: Readonly<Record<string, RegExp>> = {
  'reply-first': /`charged-once` .* its reply to `POST \/orders`/,
  'no-key': /`charged-once` .*`INSERT INTO charges`/,
  'error-is-declined': /`INSERT INTO charges` after/,
  'release-once': /`DELETE FROM reservations` after/,
  'confirm-outside': /`UPDATE orders` after|killed .*`INSERT INTO workflow_output`/,
};
const MISTAKES = Object.keys(STEPS);
const SECONDS_MAX = 300;
const FOUND_MIN = 4;

const [project, ...named] = wordsOf('PROJECT [BUG…]') as readonly [string, ...string[]];

/** Resolves to whether the sweep has met its target. */
async function measure(bug: string): Promise<boolean> {
  const flags = ['--level', 'core', '--seed', '1', '--json'];
  const { stdout, stderr, durationMs } = await execa(
    process.execPath,
    [join(root, 'bin/ordeal.mjs'), 'sweep', ...flags],
    { cwd: resolve(project), env: { BUG: bug }, reject: false },
  );
  if (stdout === '') throw new Error(stderr);
  const { results, directory } = JSON.parse(stdout) as { results: SweepResults; directory: string };
  const { verdict, levels, violations, counts } = results;
  const core = levels?.find(({ level }) => level === 'core');
  const seconds = Math.round(durationMs / 1_000);
  console.log(`${bug}: ${verdict} after ${seconds} s, ${core?.tried} of ${core?.faults} faults`);
  console.log(`  ${resolve(project, directory)}`);
  for (const { text, isConfirmed } of violations)
    console.log(`  ${isConfirmed ? 'confirmed' : 'not confirmed'}: ${text}`);
  if (bug === CORRECT) return counts.pending === 0 && seconds <= SECONDS_MAX;
  return violations.some(({ text, isConfirmed }) => isConfirmed && STEPS[bug]?.test(text));
}

const missed: string[] = [];
for (const bug of named.length > 0 ? named : [CORRECT, ...MISTAKES])
  if (!(await measure(bug))) missed.push(bug);
console.log(`missed their target: ${missed.join(', ') || 'no sweep'}`);
const allowed = named.length > 0 ? 0 : MISTAKES.length - FOUND_MIN;
if (missed.includes(CORRECT) || missed.length > allowed) process.exitCode = 1;
