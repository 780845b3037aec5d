// The checkers of business rules.

import { describe, expect, it } from 'vitest';
import { ruleChecker } from '../../../checkers/rules/rule-checker.ts';
import { createRandom } from '../../../src/base/random.ts';

const order = (id, type) => [
  { type: 'invoke', f: 'order', value: { id } },
  { type, f: 'order', value: { id } },
];
const observe = (rows, f = 'observe') => [
  { type: 'invoke', f, key: 'rule' },
  rows === null
    ? { type: 'fail', f, key: 'rule', error: { code: 'timeout', text: 'no answer' } }
    : { type: 'ok', f, key: 'rule', value: rows },
];
const final = (rows) => observe(rows, 'observe-final');
const fault = (edge, id = 'f1') => [
  { type: 'info', process: 'nemesis', f: `kill-${edge}`, value: { id } },
];
const effects = (kind) => ({ kind, action: 'order', request: 'POST /orders' });

function check(condition, events, everyMs = null, watchMs = 0) {
  const history = events.flat().map((op, index) => ({ process: 0, ...op, index, time: index }));
  return ruleChecker({ name: 'rule', condition, everyMs, withinMs: 1, watchMs }).check(history);
}

describe('effects', () => {
  it('are illustrated by actions under different faults', () => {
    const during = (id, orders) => [
      fault('start', id),
      ...orders.map((each) => order(each, 'ok')),
      fault('heal', id),
    ];
    const ids = ['a', 'b', 'c', 'd', 'e'];
    const events = [
      ...during('f1', ids.slice(0, 4)),
      ...during('f2', ['e']),
      final([...ids, ...ids]),
    ];
    const [{ summary }] = check(effects('exactlyOnce'), events).anomalies;
    expect(summary).toContain('e (2 times, during kill f2) and 2 more');
  });

  it('agree with counting by hand', () => {
    const random = createRandom(1);
    const verdicts = new Set();
    for (let round = 0; round < 500; round++) {
      const orders = Array.from({ length: 1 + random.int(3) }, (_, id) => ({
        id,
        type: random.pick(['ok', 'ok', 'fail', 'info']),
        times: random.pick([0, 1, 1, 1, 2]),
      }));
      const rows = orders.flatMap(({ id, times }) => Array(times).fill(id));
      const lost = orders.some(({ type, times }) => type === 'ok' && times === 0);
      const doubled = orders.some(({ times }) => times > 1);
      const ghost = orders.some(({ type, times }) => type === 'fail' && times > 0);
      const tested = orders.some(({ type, times }) => type === 'ok' && times > 0);
      const broken = {
        exactlyOnce: (lost && rows.length > 0) || doubled,
        atLeastOnce: lost && rows.length > 0,
        atMostOnce: doubled,
        notIfFailed: ghost,
      };
      const events = [...orders.map(({ id, type }) => order(id, type)), final([...rows, 99, 99])];
      for (const [kind, isBroken] of Object.entries(broken)) {
        const expected = isBroken ? 'invalid' : tested ? 'valid' : 'unknown';
        expect(check(effects(kind), events).verdict, JSON.stringify({ kind, orders })).toBe(
          expected,
        );
        verdicts.add(`${kind} ${expected}`);
      }
    }
    expect(verdicts.size).toBe(12);
  });

  it('name the ids, the request and the faults', () => {
    const events = [
      order('a', 'ok'),
      fault('start'),
      order('b', 'info'),
      fault('heal'),
      final(['a ', 'b', 'b']),
    ];
    expect(check(effects('exactlyOnce'), events).anomalies).toEqual([
      {
        kind: 'duplicate-effect',
        summary:
          '1 request to POST /orders took effect more than once: b (2 times, during kill f1).',
        ops: [3, 4],
        details: {
          count: 1,
          actions: [{ id: 'b', times: 2, operation: 3, faults: ['f1'] }],
          requests: [{ id: 'b', operation: 3 }],
          observation: 6,
          faultsUntilObservation: ['f1'],
        },
      },
    ]);
  });

  it('may arrive late, unless the check is periodic', () => {
    const events = [order('a', 'ok'), observe([]), final([]), final(['a'])];
    expect(check(effects('atLeastOnce'), events).verdict).toBe('valid');
    expect(check(effects('atLeastOnce'), events, 1_000).verdict).toBe('invalid');
  });

  it('need not include an action that was acknowledged during the observation', () => {
    const [asked, answered] = observe(['a']).map((op) => ({ ...op, process: 1 }));
    const events = [order('a', 'ok'), asked, order('b', 'ok'), answered, final(['a', 'b'])];
    expect(check(effects('exactlyOnce'), events, 1_000).verdict).toBe('valid');
  });
});

it.each([
  [0.3, [0.1, 0.2], 'valid'],
  [0.3, [0.30000000000000004], 'valid'],
  [0, ['9007199254740993', '-9007199254740992'], 'invalid'],
  [1e12, ['999999999999.99', 0.01], 'valid'],
  [1e12, ['999999999999.99'], 'invalid'],
  [100, [], 'invalid'],
  [0, [], 'unknown'],
  [0, [null], 'unknown'],
  [0, [{ a: 0, b: 0 }], 'unknown'],
])('a sum of %d over %j is %s', (total, rows, verdict) => {
  expect(check({ kind: 'sum', total }, [order('a', 'ok'), final(rows)]).verdict).toBe(verdict);
});

it('an unchanged sum is compared with the one before the first action', () => {
  const sum = { kind: 'sum', total: 'unchanged' };
  const { anomalies } = check(sum, [observe([5, 5]), order('a', 'ok'), final([5, 4.5])]);
  expect(anomalies[0].summary).toBe('expected a sum of 10, got 9.5.');
  expect(check(sum, [observe([5, 5]), order('a', 'ok'), final([3, 7])]).verdict).toBe('valid');
  expect(check(sum, [order('a', 'ok'), observe([9]), final([9])]).verdict).toBe('unknown');
});

it.each([
  ['eventually', null, [observe(['x']), final(['x']), final([])], 'valid'],
  ['eventually', null, [final([]), final(['x'])], 'invalid'],
  ['always', 1_000, [observe(['x']), final([])], 'invalid'],
  ['always, and the final observation fails', 1_000, [observe(['x']), final(null)], 'invalid'],
  ['always', 1_000, [observe([]), observe(null), final([])], 'valid'],
  ['always, but never observed during the run', 1_000, [observe(null), final([])], 'unknown'],
  ['eventually, but the last observation fails', null, [final([]), final(null)], 'unknown'],
  ['eventually, but never observed', null, [], 'unknown'],
])('no rows %s', (_, everyMs, events, verdict) => {
  expect(check({ kind: 'noRows' }, [order('a', 'ok'), ...events], everyMs).verdict).toBe(verdict);
});

const asNull = ([invoke, ok]) => [invoke, { ...ok, notes: { wasNull: true } }];
const [NULL, FINAL_NULL, A] = [asNull(observe([])), asNull(final([])), order('a', 'ok')];
const [ONCE, SUM, NO_ROWS] = [
  effects('exactlyOnce'),
  { kind: 'sum', total: 10 },
  { kind: 'noRows' },
];

it.each([
  ['ids that never appear', ONCE, [A, final(['x'])], 'unknown', 'such as "x"'],
  ['ids that are all lost later', ONCE, [A, observe(['a']), final([])], 'invalid', 'saw 0 of 1'],
  ['null, then ids', ONCE, [NULL, A, final(['a'])], 'valid', 'saw 1 of 1 acknowledged id'],
  ['null, ids, null', ONCE, [NULL, A, observe(['a']), FINAL_NULL], 'invalid', 'saw 0 of 1'],
  ['a list, then null', ONCE, [observe([]), A, observe(['a']), FINAL_NULL], 'unknown', 'got null'],
  ['only null', NO_ROWS, [NULL, A, FINAL_NULL], 'unknown', 'got null'],
  ['null, a backlog, null', NO_ROWS, [NULL, A, observe(['a']), FINAL_NULL], 'valid', 'in 1 of 3'],
  ['null for a sum', SUM, [observe([10]), A, FINAL_NULL], 'unknown', 'got null'],
  ['some ids', effects('atMostOnce'), [A, order('b', 'ok'), final(['a'])], 'valid', 'missing ids'],
  ['constant parts', SUM, [observe([4, 6]), A, final([4, 6])], 'unknown', 'never changed'],
  [
    'parts that return',
    SUM,
    [observe([4, 6]), A, observe([3, 7]), final([4, 6])],
    'valid',
    '2 rows',
  ],
  ['swapped parts', SUM, [observe([4, 6]), A, final([6, 4])], 'valid', 'only the order'],
  ['one total', SUM, [observe([10]), A, final([10])], 'valid', 'a single total'],
  ['an older run without a baseline', SUM, [A, final([4, 6])], 'valid', 'saw no change'],
])('the evidence of %s', (_, condition, events, verdict, text) => {
  const { reason, statistics, ...result } = check(condition, events);
  expect(result.verdict).toBe(verdict);
  expect([reason, statistics?.judged, statistics?.warnings].join()).toContain(text);
});

it('a watch that was cut short is inconclusive', () => {
  expect(check(ONCE, [A, final(['a'])], null, 60_000).reason).toContain('ended before the watch');
});

it('a row is linked to the request whose whole id it contains', () => {
  const events = [
    order(1000000001, 'ok'),
    order(1000000002, 'ok'),
    final([{ job: 'mail-1000000002', size: 10000000019 }]),
  ];
  expect(check(NO_ROWS, events).anomalies[0].ops).toEqual([2, 3, 4, 5]);
});

it('a periodic violation lists the faults since the rule last held', () => {
  const kill = (id) => [...fault('start', id), ...fault('heal', id)];
  const events = [A, kill('f1'), observe([10]), kill('f2'), observe([9]), kill('f3')];
  expect(check(SUM, events, 1).anomalies[0].details.faultsUntilObservation).toEqual(['f2']);
});

it('a loss lists the later faults, of which the liveness phase is none', () => {
  const liveness = {
    type: 'info',
    process: 'nemesis',
    f: 'liveness-start',
    value: { id: 'liveness' },
  };
  const events = [A, observe(['a']), fault('start'), fault('heal'), liveness, final([])];
  const [{ summary, details }] = check(ONCE, events).anomalies;
  expect(summary).toContain('a (before kill f1).');
  expect(details.faultsUntilObservation).toEqual(['f1']);
});

describe('ids', () => {
  const ID = '0a1b2c3d-0000-4000-8000-000000000001';

  it.each([
    [[`${ID}@example.test`], 'valid'],
    [[`${ID} and ${ID}`], 'valid'],
    [[`to ${ID}`, `again to ${ID}`], 'invalid'],
    [[ID, `refund of ${ID}`], 'valid'],
    [[ID.replaceAll('-', '').toUpperCase()], 'valid'],
  ])('in the rows %j are %s', (rows, verdict) => {
    expect(check(effects('exactlyOnce'), [order(ID, 'ok'), final(rows)]).verdict).toBe(verdict);
  });

  const got = (cart, type = 'ok', notes = {}) => [
    { type: 'invoke', f: 'order', value: { id: 0 } },
    { type, f: 'order', notes: { ...notes, ...(cart && { captures: { cart } }) } },
  ];
  it('that no request captured get a warning', () => {
    const events = [observe([]), got('a'), got(null, 'info'), final(['a', 'b'])];
    const { warnings } = check({ ...effects('exactlyOnce'), by: 'cart' }, events).statistics;
    expect(warnings).toEqual([expect.stringContaining('1 row with an unknown id')]);
  });

  const retried = got('a', 'ok', { attempts: [{}, {}] });

  it.each([
    ['differ only in case', [got('a'), got('A')], ['a', 'A'], 'valid'],
    ['are lost', [got('a'), got('b')], ['a'], 'invalid'],
    ['are reused after a loss', [got('a'), got('b'), got('b')], ['a', 'b'], 'invalid'],
    ['are doubled without a reply', [got('a'), got('b', 'info')], ['a', 'b', 'b'], 'invalid'],
    ['never reached the client', [got('a'), got(null, 'info')], ['a', 'b'], 'valid'],
    ['are new for each retry', [retried], ['a', 'b'], 'invalid'],
    ['may stem from a retry', [retried, got(null, 'info')], ['a', 'b'], 'unknown'],
    ['stem from no request', [got('a')], ['a', 'b'], 'unknown'],
    ['are constant', [got('a'), got('a'), got('a')], ['a'], 'unknown'],
  ])('of the server that %s', (_, actions, rows, verdict) => {
    const events = [observe(['seed']), ...actions, final(['seed', ...rows])];
    expect(check({ ...effects('exactlyOnce'), by: 'cart' }, events).verdict).toBe(verdict);
  });
});

describe('a sum of amounts', () => {
  const pay = (amount, type) => [
    { type: 'invoke', f: 'pay', value: { amount } },
    { type, f: 'pay' },
  ];
  const change = (sign = 1) => ({
    kind: 'change',
    terms: [{ action: 'pay', value: 'amount', sign }],
  });

  it('agrees with trying every subset of the indeterminate actions', () => {
    const random = createRandom(1);
    const verdicts = new Set();
    for (let round = 0; round < 1_000; round++) {
      const sign = random.pick([1, -1]);
      const payments = Array.from({ length: 1 + random.int(5) }, () => [
        random.int(9) - 2,
        random.pick(['ok', 'fail', 'info']),
      ]);
      const possible = payments.reduce(
        (sums, [amount, type]) =>
          sums.flatMap(
            (sum) => ({ ok: [sum + amount], fail: [sum], info: [sum, sum + amount] })[type],
          ),
        [0],
      );
      const found = random.int(12) - 2;
      const events = [
        observe([5]),
        ...payments.map(([amount, type]) => pay(amount / 10, type)),
        final([5, (sign * found) / 10]),
      ];
      const expected = found === 0 ? 'unknown' : possible.includes(found) ? 'valid' : 'invalid';
      expect(check(change(sign), events).verdict, JSON.stringify({ payments, found })).toBe(
        expected,
      );
      verdicts.add(expected);
    }
    expect(verdicts.size).toBe(3);
  });

  it('starts from the null of SQL, and states how much it cannot see', () => {
    const { statistics } = check(change(), [
      observe([null]),
      pay(2, 'ok'),
      pay(3, 'info'),
      final(['2']),
    ]);
    expect(statistics.warnings).toEqual([expect.stringContaining('an error of up to 3')]);
  });

  it('is invalid if all amounts were seen and then lost, and unknown without its start', () => {
    expect(check(change(), [observe([0]), pay(2, 'ok'), observe([2]), final([0])]).verdict).toBe(
      'invalid',
    );
    expect(check(change(), [pay(2, 'ok'), final([2])]).verdict).toBe('unknown');
  });
});

it('a script decides by its last run', () => {
  const events = [order(1, 'ok'), final(['exit code 1'])];
  expect(check({ kind: 'passes' }, events).anomalies[0].kind).toBe('check-failed');
  expect(check({ kind: 'passes' }, [...events, final([])]).verdict).toBe('valid');
});

it.each([
  [['kind'], 'valid'],
  [['message'], 'unknown'],
])('a list that is omitted beside the fields %j is %s', (fields, verdict) => {
  const omitted = (events, otherFields) =>
    events.map((op) => ({ ...op, notes: { wasNull: true, otherFields } }));
  const events = [
    omitted(observe([]), ['kind']),
    order(1, 'ok'),
    observe([1]),
    omitted(final([]), fields),
  ];
  expect(check({ kind: 'noRows' }, events).verdict).toBe(verdict);
});

it('a periodic rule needs an observation during the run that it could check', () => {
  const events = [observe([4, 6]), A, observe([4, null]), final([3, 7])];
  expect(check(SUM, events, 1).verdict).toBe('unknown');
});

it('a list that may be a first page does not hide a later duplicate', () => {
  const [invoke, ok] = observe(['a']);
  const events = [A, order('b', 'ok'), invoke, { ...ok, notes: { total: 2 } }];
  expect(check(ONCE, [...events, final(['a', 'b', 'b'])], 1).verdict).toBe('invalid');
  expect(check(ONCE, [...events, final(['a', 'b'])], 1).verdict).toBe('unknown');
});
