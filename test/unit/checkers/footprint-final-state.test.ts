// Amounts, outside writes and stale reads, from rows and HTTP messages to the class of damage.

import { describe, expect, it } from 'vitest';
import { Episodes, SAMPLES } from '../../../checkers/footprints/episodes.ts';
import { assess } from '../../../checkers/footprints/findings.ts';
import { READ_FOOTPRINT } from '../../../checkers/footprints/reading.ts';
import { FactMaker } from '../../../src/clients/footprints/fact-maker.ts';
import { entriesOf } from '../../../src/clients/footprints/numbers.ts';
import { changedFields, viewOf } from '../../../src/clients/footprints/views.ts';
import { DeliveryLog } from '../../../src/run/points/footprints/delivery-log.ts';
import { idsInMessage } from '../../../src/runtime/calls/http-ids.ts';

const maker = new FactMaker();
const move = (step, column = 'balance') => ({
  table: 'accounts',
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
  const begin = { stage: 'begin', writes: samples[0][0].deliveries };
  const episodes = new Episodes();
  for (const [index, readings] of [...samples, [{ ...head, fault }, ...rest], ...later].entries()) {
    for (const each of [begin, ...readings, { stage: 'end', isServing: true }]) {
      const value = { ...each, episode: `e${index}` };
      episodes.add({ type: 'ok', f: READ_FOOTPRINT, key: 'act', value, index });
    }
  }
  const { findings, undecided } = assess(episodes);
  expect(undecided).toEqual([]);
  return findings[0]?.finding.kind.split(':')[0] ?? 'valid';
}

describe('amounts', () => {
  const DEBIT = [move(-30), entry(-30)];
  const TWO_DEBITS = [move(-60), entry(-30), entry(-30)];
  const debit = usually(DEBIT, TWO_DEBITS);
  const counted = (step) => usually([move(step), ORDER], [move(2 * step), ORDER, ORDER]);
  const PAIR = [entry(-30), entry(30)];

  it.each([
    ['half-applied', 'a lost update', debit, twins([move(-30), entry(-30), entry(-30)])],
    ['half-applied', 'a lost twin', usually([move(5)], [move(10)]), twins([move(5)])],
    ['half-applied', 'a retry that is normally merged', usually(DEBIT, DEBIT), retried(TWO_DEBITS)],
    ['half-applied', 'a stock that falls twice', counted(-1), retried([move(-2), ORDER])],
    ['half-applied', 'an unbalanced ledger', usually(PAIR, PAIR), retried([entry(-30), ...PAIR])],
    ['retry-differs', 'a counter that rises twice', counted(1), retried([move(2), ORDER])],
    ['retry-differs', 'a reversal', debit, retried([...DEBIT, ...PAIR])],
    ['partly-stored', 'a missing log', counted(-30), acknowledged([move(-30)])],
    ['partly-stored', 'a missing statistic', counted(512), acknowledged([ORDER])],
    ['partly-stored', 'a recalculated size', counted(512), acknowledged([move(70), ORDER])],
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
  const log = new DeliveryLog();
  function deliver(...writes) {
    log.open();
    for (const {
      name = 'POST /charges',
      header = '',
      body = {},
      reply = {},
      status = 'ok',
    } of writes) {
      const text = typeof body === 'string' ? body : JSON.stringify(body);
      const ids = idsInMessage(`HTTP/1.1 200 OK\r\n\r\n${JSON.stringify(reply)}`);
      const call = {
        ...{ from: 'app', to: 'bank', name, role: 'write', protocol: 'http' },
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
    ['valid', 'a key in a header', keyed, {}],
    ['valid', 'a key in JSON', (n) => ({ body: { idempotencyKey: `k${n}` } }), {}],
    ['valid', 'a key in a form', (n) => ({ body: `idempotency_key=k${n}&a=1` }), {}],
    ['valid', 'a PUT', () => ({ name: 'PUT /files/1' }), {}],
    ['valid', 'a refusal', () => ({}), { status: 'error' }],
  ])('reports %s for a repetition with %s', (expected, _, write, second) => {
    const deliveries = deliver(write(99, 99), { ...write(99, 99), ...second });
    expect(classOf(repeatable(write), acknowledged([ORDER], deliveries))).toBe(expected);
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
  const sample = (body) => () => [...usually(ROWS, ROWS)(), shows(body)];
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

  it('excuses a read that is also old without a fault, before the trial or right after it', () => {
    expect(classOf(sample(OLD), stored(OLD))).toBe('valid');
    expect(classOf(sample(NEW), stored(OLD), stored(OLD))).toBe('valid');
    expect(classOf(sample(NEW), stored(OLD), stored(NEW), stored(OLD))).toBe('stale-read');
  });
});
