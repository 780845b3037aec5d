// Which failed final read shows that data has become unreadable.

import { expect, it } from 'vitest';
import { unservedRead } from '../../../src/run/stages/unreadable-data.ts';

it.each([
  ['a:ok', 'a:broken:10 b:ok', 'a'],
  ['a:ok', 'a:broken:9', undefined],
  ['a:ok', 'a:ok a:broken:10', undefined],
  ['a:ok', 'a:broken:10 a:timeout', undefined],
  ['a:ok', 'a:timeout a:not-leader:10', undefined],
  ['a:ok', 'a:http-429:10', undefined],
  ['a:ok', 'a:SlowDown:10', undefined],
  ['a:ok', 'a:SlowDownException:10', undefined],
  ['a:ok', 'a:SlowDownRead:10', 'a'],
  ['a:ok', 'a:sets/429:10', 'a'],
  ['a:ok', 'a:client-crashed:10', undefined],
  ['a:ok', 'a:http-504:10', undefined],
  ['a:ok', 'a:disconnected:10:2000', undefined],
  ['b:ok', 'a:broken:10', undefined],
])('after %s, the final reads %s show the key %s', (before, final, expected) => {
  const events = `${before} ${final}`.split(' ').flatMap((text) => {
    const [key, code, times = 1, ms = 1] = text.split(':');
    const call = { process: 0, f: 'read', key, type: 'invoke', time: 0 };
    const result = code === 'ok' ? { type: 'ok' } : { type: 'fail', error: { code } };
    return Array(Number(times))
      .fill([call, { ...call, ...result, time: ms * 1e6 }])
      .flat();
  });
  expect(
    unservedRead(
      events.map((op, index) => ({ ...op, index })),
      2,
      2_000,
    )?.key,
  ).toBe(expected);
});
