// Which failed final read shows that data has become unreadable.

import { expect, it } from 'vitest';
import { unservedRead } from '../../../src/run/stages/unreadable-data.ts';

it.each([
  ['a:ok', 'a:broken a:broken b:ok', 2],
  ['a:ok', 'a:broken a:ok a:broken', undefined],
  ['a:ok', 'a:broken a:timeout', undefined],
  ['b:ok', 'a:broken', undefined],
])('after %s, the final reads %s show event %s', (before, final, expected) => {
  const events = `${before} ${final}`.split(' ').map((text, index) => {
    const [key, code] = text.split(':');
    return {
      index,
      f: 'read',
      key,
      ...(code === 'ok' ? { type: 'ok' } : { type: 'fail', error: { code } }),
    };
  });
  expect(unservedRead(events, 1)?.index).toBe(expected);
});
