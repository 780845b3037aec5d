// Anomalies that a window would miss if it held only the events of its own period.

import { expect, it } from 'vitest';
import { listAppendChecker } from '../../../../checkers/elle/list-append.ts';
import { linearizable } from '../../../../checkers/linearizable/checker.ts';
import { casRegister } from '../../../../checkers/linearizable/models/register.ts';
import { RecentKeys } from '../../../../checkers/windows/recent-keys.ts';
import { NeedsWholeHistory, windowedCheckOf } from '../../../../checkers/windows/windowed-check.ts';

const budget = {
  timeMsMax: 1e9,
  memoryBytesMax: 2 ** 30,
  now: () => 0,
  windowEvents: 1,
  eventsMax: 1e6,
};
let processes = 0;

const append = (key, value = 1) => ['append', key, value];
const read = (key, ...list) => ['r', key, list];

function txn(type, ...value) {
  const op = { process: processes++, f: 'txn' };
  const request = value.map(([name, key, each]) => [name, key, name === 'r' ? null : each]);
  return [
    { ...op, type: 'invoke', value: request },
    { ...op, type, value },
  ];
}

/** The parts in order, with unrelated transactions between them. */
function spread(...parts) {
  return parts
    .flatMap((part) => [part, txn('ok', append(`other${processes}`))].flat())
    .map((op, index) => ({ index, time: index, ...op }));
}

function inWindows(history, consistency, limits) {
  return windowedCheckOf(listAppendChecker({ consistency })).check(history, {
    ...budget,
    ...limits,
  });
}

const ring = ['ab', 'bc', 'cd', 'da'].map(([from, to]) => txn('ok', read(from), append(to)));
const finalReads = [...'abcd'].map((key) => txn('ok', read(key, 1)));

it.each([
  [
    'an append that the final read lacks',
    spread(txn('ok', append('x'), read('y')), txn('ok', read('x'), read('z'))),
  ],
  [
    'an aborted append that appears at the end',
    spread(txn('fail', append('x')), txn('ok', read('x', 1))),
  ],
  [
    'a cycle of transactions that begin in different windows',
    spread(...ring.map(([call]) => call), ...ring.map(([, reply]) => reply), ...finalReads),
  ],
  [
    'a cycle through two indeterminate transactions from long ago',
    spread(
      txn('info', append('x'), append('y', 1)),
      txn('info', append('y', 2), append('z')),
      txn('ok', read('z', 1)),
      txn('ok', read('x')),
      txn('ok', read('x', 1)),
      txn('ok', read('y', 1, 2)),
    ),
  ],
  [
    'a long fork among the final reads',
    spread(
      txn('info', append('x')),
      txn('info', append('y')),
      [...txn('ok', read('x', 1), read('y')), ...txn('ok', read('x'), read('y', 1))].sort((a, b) =>
        a.type.localeCompare(b.type),
      ),
    ).slice(0, -2),
  ],
  [
    'a key that only a final read uses',
    spread(txn('ok', append('x')), txn('ok', read('y', 1))).slice(0, -2),
  ],
])('explains %s as the whole check does', async (_, history) => {
  const whole = await listAppendChecker().check(history, budget);
  const { anomalies, statistics } = await inWindows(history);
  const shown = ({ kind, ops, details }) => ({ kind, ops, lines: details?.explanation });
  expect(anomalies.map(shown)).toEqual(whole.anomalies.map(shown));
  expect(statistics).toMatchObject({ not: whole.statistics.not, strongest: [], 'may-hold': [] });
});

it('accepts an indeterminate append that takes effect at the very end', async () => {
  const history = spread(txn('info', append('x')), txn('ok', read('x')), txn('ok', read('x', 1)));
  expect((await inWindows(history)).verdict).toBe('valid');
});

it('does not call a history serializable whose cycle spans several windows', async () => {
  const history = spread(...ring, ...finalReads);
  const consistency = ['serializable'];
  expect((await listAppendChecker({ consistency }).check(history, budget)).verdict).toBe('invalid');
  await expect(inWindows(history, consistency)).rejects.toThrow('a cycle may span several windows');
});

it.each([
  ['a repeated element', spread(txn('ok', append('x')), txn('ok', append('x')))],
  ['an indeterminate read with a result', spread(txn('info', append('x'), read('y', 1)))],
  ['a completion without an invocation', spread(txn('ok', read('x', 1))[1])],
  ['a malformed transaction', spread({ type: 'invoke', process: 1e6, f: 'txn', value: 3 })],
  [
    'a result for another key',
    spread(ring[0][0], { ...ring[0][1], value: [read('x', 1), append('b')] }),
  ],
  ['nothing committed', txn('fail', append('x')).map((op, index) => ({ ...op, index }))],
])('leaves a history with %s to the whole check', async (_, history) => {
  await expect(inWindows(history)).rejects.toThrow(NeedsWholeHistory);
});

it('loads no window that exceeds the budget, but keeps an earlier violation', async () => {
  const hot = Array.from({ length: 6 }, () => txn('ok', read('hot')));
  const limits = { eventsMax: 10 };
  await expect(inWindows(spread(...hot), undefined, limits)).rejects.toThrow(
    'would hold 12 events',
  );
  const result = await inWindows(spread(txn('ok', read('x', 9)), ...hot), undefined, limits);
  expect(result.anomalies).toMatchObject([{ kind: 'garbage-read' }]);
});

it('is unknown for registers if no operation succeeded in any window', async () => {
  const history = ['invoke', 'info'].map((type, index) => ({
    index,
    time: 0,
    type,
    process: 0,
    f: 'write',
    key: 'x',
    value: 1,
  }));
  const checker = linearizable({ model: casRegister() });
  const result = await windowedCheckOf(checker).check(history, budget);
  expect(result).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringContaining('no operation succeeded'),
  });
});

it('uses no windows for a derived checker or a custom partition', () => {
  expect(
    windowedCheckOf({ ...listAppendChecker(), check: () => ({ verdict: 'valid' }) }),
  ).toBeUndefined();
  expect(
    windowedCheckOf(linearizable({ model: { ...casRegister(), partition: () => 0 } })),
  ).toBeUndefined();
});

it('stops at the event that proves a violation', () => {
  const history = spread(txn('ok', append('x')), txn('ok', read('x')));
  const online = listAppendChecker().online();
  for (const op of history) online.push(op);
  expect(online.advance(2e9)).toEqual({ index: 5 });
});

it('releases the state of idle keys only', () => {
  const keys = new RecentKeys(4);
  for (let step = 0; step < 20; step++) {
    expect(keys.use('hot', () => step)).toBe(0);
    keys.use(`k${step}`, () => step);
  }
  expect([keys.peek('k14'), keys.peek('k19'), keys.peek('k20')]).toEqual([null, 19, undefined]);
  expect(keys.use('k0', () => 1)).toBeNull();
});

it('proves a weaker model in windows where writes are buffered', async () => {
  const history = spread(txn('ok', append('x'), read('x')), txn('ok', read('x', 1)));
  const checker = listAppendChecker({ consistency: ['serializable'], bufferedWrites: true });
  expect((await windowedCheckOf(checker).check(history, budget)).verdict).toBe('valid');
});
