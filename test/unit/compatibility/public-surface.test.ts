// Nothing that a release made public may disappear. test/fixtures/public-surface.txt has one public
// name per line. Before a release, build and run `npx tsx scripts/record-surface.mjs` to extend it.

import { expect, it } from 'vitest';
import { root } from '../../support/imports.ts';
import { readSnapshot, surfaceOf } from '../../support/public-surface/surface.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('has every export, flag, schema field, JSON field and route in the snapshot', async () => {
  const snapshot = readSnapshot();
  const kinds = new Set(snapshot.map((line) => line.split(' ')[0]));
  expect([...kinds]).toEqual(['command', 'json', 'route', 'schema', 'type', 'value']);

  const today = new Set(await surfaceOf(root, temporaryFolder('surface')));
  expect(snapshot.filter((line) => !today.has(line))).toEqual([]);
});
