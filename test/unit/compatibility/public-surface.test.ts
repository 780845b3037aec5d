// Nothing that a release made public may disappear. docs/formats.md describes the snapshot.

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
