// Sweeps the files of a simulated store, with and without its planted bugs.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { SweepResults } from '../../src/sweep/types.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { ordeal } from './support/ordeal.ts';

const CONFIG = join(import.meta.dirname, 'swept-store', 'ordeal.config.ts');
const FLAGS = ['--config', CONFIG, '--runtime', 'sim', '--points', 'files', '--seed', '1'];
const TIMEOUT_MS = 600_000;

async function sweep(bug: string, ...more: string[]): Promise<SweepResults & { out: string }> {
  const out = temporaryFolder('sweep-files');
  await ordeal(['sweep', 'store', ...FLAGS, '--option', `bug=${bug}`, '--out', out, ...more]);
  return { ...JSON.parse(readFileSync(join(out, 'latest', 'sweep.json'), 'utf8')), out };
}

const COMPACTION =
  '`set-full` fails if n1 is killed before `create /data/db/snapshot.new` (n1, in compact)';

it('finds and confirms a loss in a maintenance command', async () => {
  const { violations, out } = await sweep(
    'compaction',
    '--bail',
    '--only',
    'create /data/db/snapshot',
  );
  expect(violations).toMatchObject([{ text: COMPACTION, isConfirmed: true }]);
  const results = readFileSync(join(out, 'latest', violations[0].run, 'results.json'), 'utf8');
  expect(JSON.parse(results).faults[0].evidence.summary).toMatch(
    /; then n1 is killed at [\d.]+ s$/,
  );
});

const BUGS: Readonly<Record<string, RegExp>> = {
  start: /^`recovery` fails if n1 is killed before `write \/data\/db\/meta` .*in the first start/,
  recovery: /^`set-full` fails if .*, and then .*`\w+ \/data\/db\/log` .*in a restart/,
  compaction: /^`set-full` fails if .*snapshot\.new` .*in compact/,
  retry: /^`set-full` fails if `sync \/data\/db\/log` after `write` returns EIO/,
  tail: /^`set-full` fails if n1 loses power and tears unsynced data before `sync \/data\/db\/log`/,
};

for (const [bug, sentence] of Object.entries(BUGS)) {
  nightlyTest(`names the step of the ${bug} bug`, { timeout: TIMEOUT_MS }, async () => {
    const { violations } = await sweep(bug, '--bail');
    expect(violations[0]).toMatchObject({
      text: expect.stringMatching(sentence),
      isConfirmed: true,
    });
  });
}

nightlyTest('completes on the fixed store', { timeout: TIMEOUT_MS }, async () => {
  const { verdict, ending, points } = await sweep('none');
  expect([verdict, ending]).toEqual(['valid', 'complete']);
  const passed = points.flatMap(({ point, trials }) =>
    Object.entries(trials).flatMap(([effect, status]) =>
      status === 'passed' ? `${point.phase} ${effect}` : [],
    ),
  );
  // Each of the four faults, in each of the three phases.
  expect(new Set(passed).size).toBe(12);
});
