// The observations of an `allOrNothing` check, against scripted replies.

import { expect, it } from 'vitest';
import { reply, rulesClient } from '../../../support/rules-client.ts';

const parts = {
  charge: { get: '/charges', compensation: { get: '/refunds', value: '$.refunds[*].order' } },
  stock: { run: () => ['a'] },
};
const byPath = (bodies) => (response) => {
  const body = bodies[response.req.url];
  (typeof body === 'number' ? reply(body, '') : reply(200, body))(response);
};
const usual = { '/charges': ['a', 'b'], '/refunds': { refunds: [{ order: 'b' }] } };
const open = () => rulesClient({ check: { allOrNothing: 'act', parts }, trial: [byPath(usual)] });

it('labels the rows of each part and compensation', async () => {
  const { observe } = await open();
  expect((await observe(byPath(usual))).value).toEqual([
    ['charge', 'a'],
    ['charge', 'b'],
    ['charge:compensation', 'b'],
    ['stock', 'a'],
  ]);
});

it.each([
  [{ '/charges': 500 }, /^charge: .*500/],
  [{ '/refunds': { refunds: [], has_more: true } }, /^charge:compensation: .*has_more/],
])('fails as a whole, and names the part, for %j', async (bodies, message) => {
  const { observe } = await open();
  await expect(observe(byPath({ ...usual, ...bodies }))).rejects.toThrow(message);
});

it('notes a list that is null, which may hide an error', async () => {
  const { observe } = await open();
  const { notes } = await observe(byPath({ ...usual, '/refunds': { refunds: null } }));
  expect(notes.mayBePartial).toMatch(/^charge:compensation: expected rows/);
});
