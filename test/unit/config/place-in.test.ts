// The line of a config that an error names.

import { expect, it } from 'vitest';
import { placeOfField } from '../../../src/config/place-in.ts';

const text = ['# kv-1.5x', 'nodes:', '  - .hidden', '  - -1.5', '  - db.', '  - k'].join('\n');

it.each([
  ['.hidden', 3],
  ['-1.5', 4],
  ['db.', 5],
  ['k', 6],
])('of the name %s is %i', (name, line) => {
  expect(placeOfField('ordeal.yaml', text, name)).toBe(`ordeal.yaml:${line}`);
});
