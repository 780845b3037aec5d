// Sweeps the files of a simulated store with a planted bug.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { sweep } from './support/sweep-files.ts';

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
