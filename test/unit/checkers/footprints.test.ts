// The footprint checker on synthetic histories, and its brute-force twin on multisets of rows.

import { describe, expect, it } from 'vitest';
import { footprintsChecker } from '../../../checkers/footprints/checker.ts';
import { damageClasses } from '../../../checkers/footprints/classes.ts';
import { Episodes, SAMPLES } from '../../../checkers/footprints/episodes.ts';
import { compare, footprintOf } from '../../../checkers/footprints/facts.ts';
import { assess } from '../../../checkers/footprints/findings.ts';
import { READ_FOOTPRINT } from '../../../checkers/footprints/reading.ts';
import { FactMaker } from '../../../src/clients/footprints/fact-maker.ts';

const maker = new FactMaker();
let serial = 0;

/** `ax` is a new row of the table `a` with the text `x`, and `a-` a deleted one. */
function factsOf(rows) {
  const changes = rows.map(([table, text]) => ({
    table,
    before: text === '-' ? { id: 0 } : null,
    after: text === '-' ? null : { id: ++serial, text },
  }));
  return maker.ofChanges(changes, 'request');
}

function responseOf(given) {
  const { status = given, body, cut, kind = status < 400 ? 'ok' : 'refused' } = given;
  const reply = { body, text: JSON.stringify(body), http: { status, cut } };
  return maker.ofResult({ kind, reply }, 'request');
}

const reading = (stage, rows, ...responses) => ({
  stage,
  facts: rows ? factsOf(rows) : undefined,
  responses: responses.map(responseOf),
});
const first = (...parts) => reading('first', ...parts);
const retry = (...parts) => reading('repeat', ...parts);
const reads = (status) => ({ stage: 'reads', statuses: { 'GET /': status } });
const failed = (each) => ({ ...each, type: 'fail' });
const json = (body) => ({ status: 200, body });
const WHOLE = ['ax', 'bx'];
const DOUBLE = [...WHOLE, ...WHOLE];
const BATCH = Array(15).fill('ax');

/** `other` are the readings of an earlier trial. */
function historyOf(readings, options = {}) {
  const { once = WHOLE, twice = once, usual = 201, second = 409, samples = SAMPLES } = options;
  const { end, other, isTentative = false } = options;
  const trial = ([head, ...rest]) => [
    {
      ...head,
      fault: { id: 'f', effect: head.responses.length > 1 ? 'hold' : 'error', isTentative },
    },
    ...rest,
    { stage: 'end', isServing: true, ...end },
  ];
  const sample = () => [first(once, usual), retry(twice, second), reads(200), { stage: 'end' }];
  return [
    ...Array.from({ length: samples }, sample),
    ...[other, readings].filter(Boolean).map(trial),
  ]
    .flatMap((all, index) =>
      [{ stage: 'begin' }, ...all].map((each) => ({ ...each, episode: `e${index}` })),
    )
    .flatMap(({ type = 'ok', ...value }) => [
      { type: 'invoke', value },
      { type, value },
    ])
    .map((op, index) => ({ ...op, index, f: READ_FOOTPRINT, key: 'act' }));
}

const TORN = [first(['ax'], 500), retry(['ax'], 409)];
const CASES = [
  ['valid', 'a success', [first(WHOLE, 201)]],
  ['valid', 'a stored failure', [first(WHOLE, 500)]],
  ['valid', 'a retry that completes', [first(['ax'], 500), retry(WHOLE, 201)]],
  ['valid', 'a late write', [first([], 201), reading('late', WHOLE)]],
  ['valid', 'a refused twin', [first(WHOLE, 201, 409)]],
  ['valid', 'a read that recovers', [first(WHOLE, 201), failed(reads(0)), reads(500), reads(200)]],
  ['retry-refused', 'a torn write', TORN],
  [
    'retry-refused',
    'a row that only a blind reading lacked',
    TORN,
    { other: [{ ...first(['ax'], 201), obstacle: 'too large' }] },
  ],
  ['stored-twice', 'a duplicate', [first(DOUBLE, 201)]],
  ['valid', 'the refused retry of a stored failure', [first(WHOLE, 500), retry(WHOLE, 409)]],
  ['stored-twice', 'the retry of a stored failure', [first(WHOLE, 500), retry(DOUBLE, 201)]],
  ['partly-doubled', 'one duplicate row', [first([...WHOLE, 'bx'], 201)]],
  [
    'follow-up-lost',
    'a write after a transaction',
    [{ ...first(WHOLE, 500), hasCommitted: true }, retry(WHOLE, 409)],
    { once: [...WHOLE, 'cx'] },
  ],
  [
    'retry-refused',
    'a write before a failed commit',
    [{ ...TORN[0], hasCommitted: true }, TORN[1]],
  ],
  ['stored-twice', 'a repeated batch', [first([...BATCH, ...BATCH], 201)], { once: BATCH }],
  ['stored-twice', 'idempotent twins', [first(DOUBLE, 201, 201)], { second: 201 }],
  ['not-stored', 'a swallowed error', [first([], 201)]],
  ['not-stored', 'an empty response', [first([], 200)]],
  ['not-stored', 'the usual JSON', [first([], json({ code: 0 }))], { usual: json({ code: 0 }) }],
  ['not-stored', 'a lost retry', [first([], 500), retry([], 201)]],
  ['twins-pass', 'two winners', [first(DOUBLE, 201, 201)]],
  ['broken-read', 'a server error', [first(WHOLE, 201), reads(500)]],
  ['broken-read', 'no response', [first(WHOLE, 201), reads(0)]],
  ['open-transaction', 'a leak', [first([], 500)], { end: { hasOpenTransaction: true } }],
  ['partly-stored', 'a row that a success lacked', TORN, { other: [first(['ax'], 201)] }],
  [
    'partly-stored',
    'a row that another run found optional',
    TORN,
    { end: { optional: ['act +b'] } },
  ],
  ['partly-stored', 'a logged error', [first(['ax', 'ay', 'az'], 201)], { once: ['ax', 'ay'] }],
  ['apparent-success', 'a redirect', [first([], 302)], { usual: 302 }],
  ['apparent-success', 'a cut response', [first([], { status: 200, cut: true })]],
  [
    'apparent-success',
    'an error code',
    [first([], json({ api: 1, code: 5 }))],
    { usual: json({ api: 1, code: 0 }) },
  ],
  ['apparent-success', 'an unusual message', [first([], json({ message: 'no' }))], { usual: 200 }],
  ['refused-but-stored', 'a conflict', [first(WHOLE, 409)]],
  ['retry-differs', 'an orphan', [first(['ax'], 500), retry(['ax', ...WHOLE], 201)]],
  ['retry-denied', 'a used token', [first([], 500), retry([], 403)]],
  [
    'race',
    'a deletion that is logged twice',
    [first(['a-', 'bx', 'bx'], 201, 201)],
    { once: ['a-', 'bx'] },
  ],
  ['race', 'a lost twin', [first(WHOLE, 201, 201)], { twice: DOUBLE, second: 201 }],
  ['unknown', 'an outage', TORN, { end: { isServing: false } }],
  ['unknown', 'too few samples', TORN, { samples: SAMPLES - 1 }],
  ['unknown', 'an unread retry of a torn write', [...TORN, retry(null, 201)]],
  ['unknown', 'an unread retry', [first([], 500), retry([], 500), retry(null, 201)]],
  [
    'retry-refused',
    'errors that the step tolerates',
    [first(['ax'], { status: 500, kind: 'ok' }), retry(['ax'], { status: 409, kind: 'ok' })],
  ],
  ['unknown', 'a missing retry', [first([], 500)]],
  ['unknown', 'a reading without facts', [first(null, 201)]],
  ['unknown', 'a failed first reading', [failed(first([], 201))]],
  ['unknown', 'a failed late reading', [first([], 201), failed(reading('late'))]],
  ['unknown', 'reads without a result', [first(WHOLE, 201), failed(reads(0))]],
].map(([expected, title, readings, options = {}]) => [expected, title, readings, options]);

describe('the footprint checker', () => {
  it.each(CASES)('reports %s for %s', (expected, _, readings, options) => {
    const history = historyOf(readings, options);
    const episodes = new Episodes();
    for (const op of history) episodes.add(op);
    const { verdict } = footprintsChecker.check(history);
    expect(assess(episodes).findings.at(-1)?.finding.kind.split(':')[0] ?? verdict).toBe(expected);
    if (expected in damageClasses)
      expect(verdict).toBe(damageClasses[expected].fails ? 'invalid' : 'valid');
  });

  it('has a case for each class', () => {
    // footprint-final-state.test.ts has the others.
    const names = Object.keys(damageClasses).filter((name) => !/half|deliver|stale/.test(name));
    expect(CASES.map(([name]) => name)).toEqual(expect.arrayContaining(names));
  });

  it.each([
    ['unconfirmed', TORN],
    ['unconfirmed', [...TORN, retry(null, 201)]],
    ['unconfirmed', [first([], 500), retry([], 500), retry(null, 201)]],
    [undefined, [first(WHOLE, 201), failed(reads(0))]],
  ])('leaves a tentative trial unknown, with the cause %s', (expected, readings) => {
    const { verdict, cause } = footprintsChecker.check(historyOf(readings, { isTentative: true }));
    expect([verdict, cause]).toEqual(['unknown', expected]);
  });
});

function multisets([row, ...others], size) {
  if (row === undefined || size === 0) return [[]];
  const withRow = multisets([row, ...others], size - 1).map((rest) => [row, ...rest]);
  return [...multisets(others, size), ...withRow];
}

/** The failing class, from the rows themselves. */
function bruteForce(usual, rows, story) {
  const among = (all, prefix) => all.filter((row) => row.startsWith(prefix)).length;
  const surplus = (prefix) => among(rows, prefix) - among(usual, prefix);
  const isDoubled = usual.some((row) => surplus(row) > 0 && surplus(row[0]) > 0);
  const isLost = usual.every(([table]) => among(rows, table) === 0);
  if (story === 'refused') return usual.some((row) => surplus(row) < 0) && 'retry-refused';
  if (story === 'twins') return isDoubled && 'twins-pass';
  const isWhole = usual.every(([table]) => surplus(table) > 0);
  return isLost ? 'not-stored' : story === 'acknowledged' && isDoubled && isWhole && 'stored-twice';
}

it.each([
  ['acknowledged', (rows) => [first(rows, 201)]],
  ['refused', (rows) => [first(rows, 500), retry(rows, 409)]],
  ['retried', (rows) => [first([], 500), retry(rows, 201)]],
  ['twins', (rows) => [first(rows, 201, 201)]],
])('agrees with brute force on all small multisets: %s', (story, readingsOf) => {
  for (const once of multisets(['ax', 'ay', 'bx'], 2).slice(1)) {
    for (const rows of multisets(['ax', 'ay', 'az', 'bx'], 3)) {
      const { verdict, anomalies } = footprintsChecker.check(historyOf(readingsOf(rows), { once }));
      expect(anomalies?.[0].kind.split(':')[0] ?? verdict, `${rows} for ${once}`).toBe(
        bruteForce(once, rows, story) || 'valid',
      );
    }
  }
});

it.each([
  ['stock', true],
  ['__v', false],
  ['lock_version', false],
])('counts a double step of %s as doubling: %s', (column, isDoubled) => {
  const moved = (step) => ({ [`~a.${column}`]: 1, [`~a.${column} by ${step}`]: 1 });
  expect(compare(footprintOf([moved(1)]), moved(2))).toMatchObject({ isDoubled });
});

it.each([
  [[201], '`act` is acknowledged, and stored twice,'],
  [[201, 201], '`act`, sent twice at once, is acknowledged, and stored twice,'],
])('says how often a request with the statuses %j was sent', (statuses, claim) => {
  const episodes = new Episodes();
  for (const op of historyOf([first(DOUBLE, ...statuses)], { second: 201 })) episodes.add(op);
  expect(assess(episodes).findings).toMatchObject([{ finding: { claim } }]);
});

it.each([
  [['ax'], 'partly-doubled:c'],
  [[], 'stored-twice:act'],
])('classifies a number that moved twice beside the inserts %j as %s', (once, expected) => {
  const episodes = new Episodes();
  for (const op of historyOf([first(once, 201)], { once })) {
    const moved = { '~c.n': 1, [`~c.n by ${op.value.fault ? 2 : 1}`]: 1 };
    episodes.add({ ...op, value: { ...op.value, facts: { ...op.value.facts, ...moved } } });
  }
  expect(assess(episodes).findings.map(({ finding }) => finding.kind)).toEqual([expected]);
});
