// The index of one shard.

import { expect, it } from 'vitest';
import { find, LineIndex } from '../../../../systems/log-search/line-index.ts';

it.each(['timeout', 'constructor'])('finds %s from its line until its deletion', (word) => {
  const index = new LineIndex(new Set());
  expect(find(index.state(), word)).toEqual([]);
  index.add({ source: 'web', id: 1, text: `Error in ${word.toUpperCase()}.` });
  expect(find(index.state(), word)).toEqual([['web', 1]]);
  index.delete(['web', 1]);
  expect(find(index.state(), word)).toEqual([]);
});
