// A damaged sweep.json is refused with the place of the damage, and never crashes a report.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { InputError } from '../../../src/base/errors.ts';
import type { Json } from '../../../src/base/json.ts';
import { packageRoot } from '../../../src/base/package-root.ts';
import { createRandom } from '../../../src/base/random.ts';
import { sweepPage } from '../../../src/report/sweep/html.ts';
import { readSweep, SWEEP_FILE } from '../../../src/sweep/stored/stored-sweep.ts';
import { sweepSchema } from '../../../src/sweep/stored/sweep-schema.ts';
import type { SweepResults } from '../../../src/sweep/types.ts';
import { damageJson } from '../../support/damage.ts';
import { sampleSweep } from '../../support/sweep-results.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { scaled } from '../../support/tiers.ts';

const directory = temporaryFolder('sweep');
const sample = sampleSweep(1);

function read(content: unknown): SweepResults {
  writeFileSync(join(directory, SWEEP_FILE), JSON.stringify(content));
  return readSweep(directory);
}

it('accepts fields of later versions', () => {
  expect(read({ ...sample, later: 1 })).toMatchObject(sample);
});

it.each([
  [{ seed: '1' }, '/seed: expected an integer'],
  [{ violations: [] }, '/violations: expected at least one'],
  [{ points: sample.points.slice(0, 1) }, '/points: expected 1 passed faults, got 0'],
  [{ runs: [{ ...sample.runs[0], directory: '../other' }] }, '/runs/0/directory'],
])('refuses damage %#', (changes, message) => {
  expect(() => read({ ...sample, ...changes })).toThrow(message);
});

it('refuses or reports a file with any random damage', () => {
  const random = createRandom(1);
  for (let round = 0; round < scaled(2_400); round++) {
    const [content, damage] = damageJson(sample as unknown as Json, random);
    try {
      const sweep = { results: read(content), directory, repeats: [], linkOf: () => null };
      sweepPage(sweep, { script: '', style: '' });
    } catch (error) {
      expect(error, damage).toBeInstanceOf(InputError);
    }
  }
});

it('is validated with the published schema', () => {
  const published = readFileSync(join(packageRoot(), 'schemas/sweep.schema.json'), 'utf8');
  expect(JSON.parse(published), 'run: npx tsx scripts/generate.ts').toEqual(sweepSchema);
});
