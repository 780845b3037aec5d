// The mistakes of bench/hunt still fit the systems. What fails is named by its id only: nobody who
// works on the search is to learn what it is.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { occurrences } from '../../../bench/hunt/checkout.ts';
import { timingMistakes } from '../../../bench/hunt/mistakes/timing/index.ts';
import { packageRoot } from '../../../src/base/package-root.ts';

test('every mistake changes one place of one file', () => {
  const misfits = timingMistakes.filter(({ file, from, to }) => {
    const path = join(packageRoot(), 'systems', file);
    // A file that was moved away has none of them.
    const source = existsSync(path) ? readFileSync(path, 'utf8') : '';
    return occurrences(source, from) !== 1 || from === to;
  });
  expect(misfits.map(({ id }) => id)).toEqual([]);
});

test('every mistake has an id of its own', () => {
  expect(new Set(timingMistakes.map(({ id }) => id)).size).toBe(timingMistakes.length);
});
