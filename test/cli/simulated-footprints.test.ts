// Sweeps without checks, on a simulated application with a real PostgreSQL.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { idsOf, LONG, ordeal, project, sweep } from './support/footprints.ts';
import { startOrdeal } from './support/ordeal.ts';

it('finds a torn write, and lists a write without a footprint as untested', LONG, async () => {
  const { verdict, violations, footprints, reasons, directory } = await sweep('torn --level core');
  expect(verdict).toBe('invalid');
  expect(violations).toMatchObject([
    {
      signature: 'footprints/retry-refused:torn',
      isConfirmed: true,
      damage: {
        expected: ['1 row inserted into profiles', '1 row inserted into users'],
        actual: ['1 row inserted into users'],
      },
    },
  ]);
  expect(idsOf(footprints.untested)).toEqual(['untested:unawaited']);
  expect(reasons).toEqual([footprints.untested[0].text]);
  const run = join(directory, violations[0].run);
  expect(readFileSync(join(run, 'history.jsonl'), 'utf8')).toContain('"+users":1');
  expect((await startOrdeal(['check', run], {}, project)).exitCode).toBe(1);
});

it.each(['run correct', 'sweep correct --points files'])('refuses %s', async (command) => {
  const { exitCode, stderr } = await ordeal(command);
  expect([exitCode, stderr]).toEqual([254, expect.stringContaining('add checks')]);
});
