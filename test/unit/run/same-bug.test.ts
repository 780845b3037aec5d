import { expect, it } from 'vitest';
import { likenessOf } from '../../../src/run/findings/same-bug.ts';

const signature = 'linearizable/nonlinearizable';
const diagnosed = (id, more) => ({ signature, id, ...more });
const crash = (cause, formerIds) => ({ signature: `panic/${cause}`, formerIds });
const STALE = diagnosed('stale-read');
const TIE = diagnosed('lost-write-or-stale-read');

it.each([
  ['identical', STALE, STALE],
  ['narrower', STALE, TIE],
  ['narrower', STALE, { signature }],
  ['narrower', crash('empty-file', ['panic/aborting']), crash('aborting')],
  ['tied', TIE, STALE],
  ['possible', diagnosed('lost-write', { alsoFits: ['stale-read'] }), STALE],
  ['possible', { signature }, STALE],
  ['variant', { signature: 'list-append/G2' }, { signature: 'list-append/G1c' }],
  ['other', diagnosed('lost-write'), STALE],
  ['other', crash('open/a'), crash('open/b')],
  ['other', crash('empty-file', ['panic/aborting']), crash('bad-log', ['panic/aborting'])],
])('is %s: %j for %j', (expected, found, wanted) => {
  expect(likenessOf(found, wanted)).toBe(expected);
});
