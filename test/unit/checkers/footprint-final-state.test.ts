// Amounts, outside writes and stale reads, from rows and HTTP messages to the class of damage.

import { beforeEach, describe, expect, it } from 'vitest';
import { Episodes, SAMPLES } from '../../../checkers/footprints/episodes.ts';
import { assess } from '../../../checkers/footprints/findings.ts';
import { READ_FOOTPRINT } from '../../../checkers/footprints/reading.ts';
import { FactMaker } from '../../../src/clients/footprints/fact-maker.ts';
import { entriesOf } from '../../../src/clients/footprints/numbers.ts';
import { changedFields, viewOf } from '../../../src/clients/footprints/views.ts';
import { DeliveryLog } from '../../../src/run/points/footprints/delivery-log.ts';
import { idsInMessage } from '../../../src/runtime/calls/http-ids.ts';

const maker = new FactMaker();
const move = (step, column = 'balance', table = 'accounts') => ({
  table,
  before: { [column]: 100 },
  after: { [column]: 100 + step },
});
const row = (table, after = {}) => ({ table, before: null, after });
const entry = (amount) => row('ledger', { amount });
const ORDER = row('orders');

const reading = (stage, rows, statuses, deliveries) => ({
  stage,
  facts: maker.ofChanges(rows, 'request'),
  entries: entriesOf(rows),
  responses: statuses.map((status) => ({ isOk: status < 400, status, format: 'json', fields: [] })),
  deliveries,
});
const acknowledged = (rows, deliveries) => [reading('first', rows, [201], deliveries)];
const retried = (rows) => [reading('first', [], [500]), reading('repeat', rows, [201])];
const twins = (rows, deliveries) => [reading('first', rows, [201, 201], deliveries)];
const usually = (once, twice) => () => [...acknowledged(once), reading('repeat', twice, [201])];

/** `sample` returns the readings of the nth request without a fault. `later` are such requests too. */
function classOf(sample, [head, ...rest], ...later) {
  const fault = { id: 'f', effect: head.responses.length > 1 ? 'hold' : 'error' };
  const samples = Array.from({ length: SAMPLES }, (_, n) => sample(n + 1));
  const begin = { stage: 'begin', writes: samples[0][0].writes ?? samples[0][0].deliveries };
  const episodes = new Episodes();
  for (const [index, readings] of [...samples, [{ fault, ...head }, ...rest], ...later].entries()) {
    for (const each of [begin, ...readings, { stage: 'end', isServing: true }]) {
      const value = { ...each, episode: `e${index}` };
      episodes.add({ type: 'ok', f: READ_FOOTPRINT, key: 'act', value, index });
    }
  }
  const { findings, undecided } = assess(episodes);
  expect(undecided).toEqual([]);
  return findings[0]?.finding.kind.split(':')[0] ?? 'valid';
}

it.each([
  ['partly-stored', '_User', '_Session'],
  ['retry-refused', 'users', 'wallets'],
  ['retry-refused', 'users', 'checkout_sessions'],
  ['retry-refused', 'deposits', 'sessions'],
])('reports %s for a row of %s without one of %s', (expected, stored, missing) => {
  const rows = [row(stored), row(missing)];
  const trial = [reading('first', [rows[0]], [500]), reading('repeat', [rows[0]], [409])];
  expect(classOf(usually(rows, rows), trial)).toBe(expected);
});

describe('amounts', () => {
  const DEBIT = [move(-30), entry(-30)];
  const TWO_DEBITS = [move(-60), entry(-30), entry(-30)];
  const debit = usually(DEBIT, TWO_DEBITS);
  const size = (step) => move(step, 'size');
  const counted = (step) => usually([size(step), ORDER], [size(2 * step), ORDER, ORDER]);
  const PAIR = [entry(-30), entry(30)];

  it.each([
    ['half-applied', 'a lost update', debit, twins([move(-30), entry(-30), entry(-30)])],
    ['half-applied', 'a lost twin', usually([move(5)], [move(10)]), twins([move(5)])],
    ['half-applied', 'a retry that is normally merged', usually(DEBIT, DEBIT), retried(TWO_DEBITS)],
    ['half-applied', 'a stock that falls twice', counted(-1), retried([size(-2), ORDER])],
    ['half-applied', 'an unbalanced ledger', usually(PAIR, PAIR), retried([entry(-30), ...PAIR])],
    ['retry-differs', 'a counter that rises twice', counted(1), retried([size(2), ORDER])],
    ['retry-differs', 'a reversal', debit, retried([...DEBIT, ...PAIR])],
    ['partly-stored', 'a missing log', counted(-30), acknowledged([size(-30)])],
    ['partly-stored', 'a missing statistic', counted(512), acknowledged([ORDER])],
    ['partly-stored', 'a recalculated size', counted(512), acknowledged([size(70), ORDER])],
    ['partly-stored', 'a cancellation', debit, acknowledged(PAIR)],
    ['partly-stored', 'pending work', debit, [reading('first', [move(-30)], [202])]],
    [
      'valid',
      'a late repair',
      debit,
      [...retried([move(-60), entry(-30)]), reading('late', DEBIT, [])],
    ],
  ])('reports %s for %s', (expected, _, sample, trial) => {
    expect(classOf(sample, trial)).toBe(expected);
  });

  /** `rows` returns the changes of n requests. */
  const linear = (rows) => usually(rows(1), rows(2));
  const copies = (n, ...rows) => Array(n).fill(rows).flat();
  const stock = (step) => move(step, 'stock', 'products');
  const sale = (n) => [stock(-n), ...copies(n, ORDER)];
  const debits = (n) => [move(-30 * n), ...copies(n, entry(-30))];
  const AUDIT = row('audit_log', { amount: 30 });
  const audited = linear((n) => [...debits(n), ...copies(n, AUDIT)]);
  const order = (status) => [row('orders', { status }), row('items', { quantity: 2 })];
  const saga = linear((n) => [stock(-2 * n), ...copies(n, ...order('paid'))]);
  const limit = (n) => move(-n, 'remaining', 'RateLimits');
  const cart = (n) => [stock(-2 * n), row('cart', { quantity: 2 * n })];
  const seats = (n) => move(n, 'seatsTaken', 'shows');
  const CHECKOUT = [ORDER, { table: 'carts', before: {}, after: null }];
  const KEY = row('idempotency_keys');
  const merged = (rows) => usually(rows, rows);

  it.each([
    [
      'a statistic beside a stock',
      linear((n) => [...sale(n), move(n, 'orders')]),
      acknowledged(sale(1)),
    ],
    [
      'a missing sum',
      linear((n) => [...debits(n), move(30 * n, 'volume', 'daily_stats')]),
      acknowledged(DEBIT),
    ],
    ['a missing log of the amount', audited, acknowledged(DEBIT)],
    ['a log of each attempt', audited, retried([...DEBIT, AUDIT, AUDIT])],
    ['a rate limit', linear((n) => [limit(n), ...copies(n, ORDER)]), retried([limit(2), ORDER])],
    [
      'the items of a cancelled order',
      saga,
      retried([stock(-2), ...order('failed'), ...order('paid')]),
    ],
    [
      'a refund in its own table',
      debit,
      retried([...DEBIT, entry(-30), row('refunds', { amount: 30 })]),
    ],
    ['an upsert', linear((n) => [...cart(n), ...copies(n, ORDER)]), retried([...cart(2), ORDER])],
    ['a twin that is redirected', debit, [reading('first', DEBIT, [303, 201])]],
  ])('tolerates %s', (_, sample, trial) => {
    expect(classOf(sample, trial)).toMatch(/^(partly-stored|retry-differs|race)$/);
  });

  it.each([
    [
      'a seat that is taken twice',
      linear((n) => [seats(n), ...copies(n, ORDER)]),
      retried([seats(2), ORDER]),
    ],
    ['a checkout of one item', merged([stock(-1), ...CHECKOUT]), retried([stock(-2), ...CHECKOUT])],
    ['a sale that leaves the stock', linear(sale), acknowledged([ORDER])],
    ['a key that is stored before the work', merged([KEY, ...DEBIT]), retried([KEY])],
    ['a second entry beside a logged error', debit, retried([...DEBIT, entry(-30), AUDIT])],
  ])('fails %s', (_, sample, trial) => {
    expect(classOf(sample, trial)).toBe('half-applied');
  });

  it('ignores a record that a worker also deletes without a fault, but not the others', () => {
    const rows = [...DEBIT, row('outbox', { amount: 30 })];
    const control = [...acknowledged(rows), reading('late', DEBIT, [])];
    expect(classOf(usually(rows, rows), retried(DEBIT))).toBe('half-applied');
    expect(classOf(usually(rows, rows), retried(DEBIT), control)).toBe('retry-differs');
    expect(classOf(usually(rows, rows), retried([move(-30)]), control)).toBe('half-applied');
  });

  const payment = (status) => row('payments', { amount: 30, status });
  const [PENDING, SETTLED] = [payment('pending'), payment('settled')];
  const late = ([head, ...rest]) => [
    { ...head, fault: { id: 'f', effect: 'late-reply' } },
    ...rest,
  ];
  const refused = (rows) => [reading('first', rows, [500]), reading('repeat', rows, [409])];

  it.each([
    ['half-applied', 'a second debit', retried([move(-60), SETTLED])],
    ['half-applied', 'a lone debit', acknowledged([move(-30)])],
    ['retry-refused', 'a lone debit after a late reply', late(refused([move(-30)]))],
    ['retry-differs', 'a failed attempt', late(retried([move(-30), payment('failed'), SETTLED]))],
    ['valid', 'a complete payment', late(refused([move(-30), SETTLED]))],
  ])('reports %s for %s if a worker only updates the record', (expected, _, trial) => {
    const rows = (n) => [move(-30 * n), ...copies(n, PENDING)];
    const control = [...acknowledged(rows(1)), reading('late', [move(-30), SETTLED], [])];
    expect(classOf(linear(rows), trial, control)).toBe(expected);
  });

  it.each([30, 0.1])('agrees with counting the parts of a transfer of %d', (amount) => {
    const rowsOf = (debits, credits, records) => [
      ...[-debits, credits].filter(Boolean).map((times) => move(times * amount)),
      ...Array(records).fill(entry(amount)),
    ];
    const sample = usually(rowsOf(1, 1, 1), rowsOf(2, 2, 2));
    for (let code = 0; code < 27; code++) {
      const counts = [...code.toString(3).padStart(3, '0')].map(Number);
      const name = classOf(sample, retried(rowsOf(...counts)));
      expect(name === 'half-applied', `${counts}`).toBe(new Set(counts).size > 1);
    }
  });
});

describe('outside writes', () => {
  let log = new DeliveryLog();
  beforeEach(() => {
    log = new DeliveryLog();
  });
  function deliver(...writes) {
    log.open();
    for (const {
      name = 'POST /charges',
      from = 'app',
      to = 'bank',
      header = '',
      body = {},
      reply = {},
      status = 'ok',
    } of writes) {
      const text = typeof body === 'string' ? body : JSON.stringify(body);
      const ids = idsInMessage(`HTTP/1.1 200 OK\r\n\r\n${JSON.stringify(reply)}`);
      const call = {
        ...{ from, to, name, role: 'write', protocol: 'http' },
        ids: idsInMessage(`${name} HTTP/1.1\r\n${header}\r\n\r\n${text}`),
        send: (_, onReply) => onReply({ status, ids }),
      };
      log.follow(call).send(false, () => undefined);
    }
    return log.close();
  }
  /** The second request places another order of the same user. */
  const repeatable = (write) => (n) => [
    ...acknowledged([ORDER], deliver(write(n, n))),
    reading('repeat', [ORDER, ORDER], [201], deliver(write(10 + n, n))),
  ];
  const idempotent = (write) => (n) => [
    ...acknowledged([ORDER], deliver(write(n, n))),
    reading('repeat', [ORDER], [201]),
  ];
  const keyed = (n) => ({ header: `Idempotency-Key: k${n}` });
  const answered = (n) => ({ body: { orderId: n }, reply: { id: `c${n}`, request_id: n } });

  it.each([
    ['delivered-twice', 'no key', () => ({}), {}],
    ['delivered-twice', 'a new key', keyed, keyed(98)],
    ['delivered-twice', 'the id of a user', (_, userId) => ({ body: { userId } }), {}],
    ['delivered-twice', 'a new id in the reply', answered, { reply: { id: 'c98' } }],
    [
      'delivered-again',
      'the same id in the reply',
      answered,
      { reply: { id: 'c99', request_id: 0 } },
    ],
    ['delivered-again', 'a reference', (n) => ({ body: { reference: n } }), {}],
    ['delivered-again', 'a lookup', () => ({ name: 'POST /oauth/token' }), {}],
    ['delivered-again', 'a calculation', () => ({ name: 'POST /tax/calculate' }), {}],
    ['delivered-again', 'telemetry', () => ({ name: 'POST /v1/metrics' }), {}],
    [
      'delivered-again',
      'another type',
      () => ({ body: { type: 'sale' } }),
      { body: { type: 'void' } },
    ],
    ['delivered-again', 'another sign', () => ({ body: { delta: -2 } }), { body: { delta: 2 } }],
    ['delivered-twice', 'the same subject', (n) => ({ body: { subject: `Order ${n}` } }), {}],
    ['delivered-twice', 'a trace', (n) => ({ header: `X-Trace-Id: t${n}` }), {}],
    ['valid', 'a key in a header', keyed, {}],
    ['valid', 'a key in JSON', (n) => ({ body: { idempotencyKey: `k${n}` } }), {}],
    ['valid', 'a key in a form', (n) => ({ body: `idempotency_key=k${n}&a=1` }), {}],
    ['valid', 'a PUT', () => ({ name: 'PUT /files/1' }), {}],
    ['valid', 'a refusal', () => ({}), { status: 'error' }],
  ])('reports %s for a repetition with %s', (expected, _, write, second) => {
    const deliveries = deliver(write(99, 99), { ...write(99, 99), ...second });
    expect(classOf(repeatable(write), acknowledged([ORDER], deliveries))).toBe(expected);
  });

  it('fails a double charge at a provider that calls back', () => {
    const deliveries = deliver({}, { from: 'bank', to: 'app', name: 'POST /webhook' }, {});
    expect(
      classOf(
        repeatable(() => ({})),
        acknowledged([ORDER], deliveries),
      ),
    ).toBe('delivered-twice');
  });

  it.each([
    ['half-applied', 'was made', [keyed(99)]],
    ['partly-stored', 'was refused', [{ ...keyed(99), status: 'error' }]],
    ['partly-stored', 'was cancelled', [keyed(99), { name: 'POST /cancellations' }]],
  ])('reports %s for a reversed debit whose payout %s', (expected, _, writes) => {
    const rows = [move(-30), entry(-30)];
    const sample = (n) => [
      ...acknowledged(rows, deliver(keyed(n))),
      reading('repeat', rows, [201]),
    ];
    expect(classOf(sample, acknowledged([entry(-30), entry(30)], deliver(...writes)))).toBe(
      expected,
    );
  });

  const chargedAgain = (...between) => [
    reading('first', [], [500], deliver(keyed(98), ...between)),
    reading('repeat', [ORDER], [201], deliver(keyed(99))),
  ];

  it.each([
    ['delivered-twice', 'a retry that is normally merged', idempotent, chargedAgain()],
    ['delivered-twice', 'twins', idempotent, twins([ORDER], deliver(keyed(98), keyed(99)))],
    ['delivered-again', 'a retry that always charges', repeatable, chargedAgain()],
    ['delivered-again', 'a refund', idempotent, chargedAgain({ name: 'POST /refunds' })],
    ['not-delivered', 'a swallowed error', idempotent, acknowledged([ORDER])],
  ])('reports %s for %s', (expected, _, route, trial) => {
    expect(classOf(route(keyed), trial)).toBe(expected);
  });
});

describe('stale reads', () => {
  const OLD = { title: 'old', events: 0, at: '2030-01-01T00:00:00Z' };
  const NEW = { title: 'new', events: 1, at: '2030-01-01T00:00:01Z' };
  const ROWS = [ORDER, row('events')];
  const view = (body) => viewOf({ reply: { body, http: { status: 200 } } });
  const shows = (body) => ({
    stage: 'reads',
    statuses: { 'GET /': 200 },
    changed: { 'GET /': changedFields(view(OLD), view(body)) },
  });
  const sample =
    (body, writes = [{ to: 'db' }, { to: 'cache' }]) =>
    () => [
      { ...reading('first', ROWS, [201]), writes },
      reading('repeat', ROWS, [201]),
      shows(body),
    ];
  const stored = (...bodies) => [...acknowledged(ROWS), ...bodies.map(shows)];

  it.each([
    ['stale-read', 'an old page', stored(OLD, OLD)],
    ['stale-read', 'one old field', stored({ ...NEW, title: 'old' })],
    ['stale-read', 'an old page after a retry', [...retried(ROWS), shows(OLD)]],
    ['stale-read', 'an invisible part', [...acknowledged([ORDER]), shows(OLD)]],
    ['partly-stored', 'a missing log', [...acknowledged([ORDER]), shows({ ...NEW, events: 0 })]],
    ['valid', 'an entry that expires', stored(OLD, NEW)],
    ['valid', 'an equal timestamp', stored({ ...NEW, at: OLD.at })],
    ['valid', 'a failed request', [reading('first', ROWS, [500]), shows(OLD)]],
  ])('reports %s for %s', (expected, _, trial) => {
    expect(classOf(sample(NEW), trial)).toBe(expected);
  });

  it('excuses a read of a missing log if the request writes to no cache', () => {
    const trial = [...acknowledged([ORDER]), shows(OLD)];
    expect(classOf(sample(NEW, [{ to: 'db' }]), trial)).toBe('partly-stored');
  });

  it('excuses a read that is also old without a fault, before the trial or right after it', () => {
    expect(classOf(sample(OLD), stored(OLD))).toBe('valid');
    expect(classOf(sample(NEW), stored(OLD), stored(OLD))).toBe('valid');
    expect(classOf(sample(NEW), stored(OLD), stored(NEW), stored(OLD))).toBe('stale-read');
  });
});
