// The condition `allOrNothing`, and the warning that suggests it.

import { describe, expect, it } from 'vitest';
import { ruleChecker } from '../../../checkers/rules/rule-checker.ts';
import { createRandom } from '../../../src/base/random.ts';
import { rulesWorkload } from '../../../workloads/rules/rules.ts';

const SUBJECT = { action: 'pay', request: 'POST /pay' };
const PARTS = [
  { name: 'debit', service: 'east', hasCompensation: true },
  { name: 'credit', service: 'west' },
];
const UUID = '0b7e6f3c-8f0e-4c57-9a44-6d1f0c2b9e11';

const pay = (id, type = 'ok', notes = undefined) => [
  { type: 'invoke', f: 'pay', value: { id } },
  { type, f: 'pay', value: { id }, notes },
];
const pairsOf = (lists) =>
  Object.entries(lists).flatMap(([label, rows]: [string, unknown[]]) =>
    rows.map((row) => [label, row]),
  );
const observe = (value, f = 'observe-final', key = 'atomic', notes = undefined) => [
  { type: 'invoke', f, key },
  { type: 'ok', f, key, value, notes },
];
const start = (lists = {}) => observe(pairsOf(lists), 'observe');
const final = (lists, notes = undefined) =>
  observe(pairsOf(lists), 'observe-final', 'atomic', notes);
const twice = (lists, notes = undefined) => [...final(lists, notes), ...final(lists, notes)];
const historyOf = (events) =>
  events.flat().map((op, index) => ({ process: 0, ...op, index, time: index }));

function check(events, more = {}) {
  const condition = { kind: 'allOrNothing', ...SUBJECT, parts: PARTS, ...more };
  const rule = { name: 'atomic', condition, everyMs: null, withinMs: 1 };
  return ruleChecker(rule).check(historyOf(events));
}

describe('allOrNothing', () => {
  it('names the request that timed out and was credited, but never debited', () => {
    const lists = { debit: ['a'], credit: ['a', 'b'] };
    const [anomaly] = check([pay('a'), pay('b', 'info'), twice(lists)]).anomalies;
    expect(anomaly).toMatchObject({
      kind: 'partial-effect',
      summary:
        '1 request to POST /pay took effect only in part: b (debit missing, credit applied; result unknown to the client).',
    });
    expect(anomaly.details.requests[0].parts).toEqual([
      { part: 'debit', service: 'east', outcome: 'missing' },
      { part: 'credit', service: 'west', outcome: 'applied' },
    ]);
  });

  it('agrees with trying both outcomes of every request', () => {
    const random = createRandom(1);
    const verdicts = new Set();
    for (let round = 0; round < 1_000; round++) {
      const names = ['a', 'b', 'c'].slice(0, 2 + random.int(2));
      const requests = Array.from({ length: 1 + random.int(3) }, (_, index) => {
        const isUsual = random.int(2) === 0;
        const effects = names.map(() => ({
          rows: random.int(8) === 0 ? random.int(3) : Number(isUsual),
          undone: random.int(10) === 0,
        }));
        return { id: `r${index}`, type: random.pick(['ok', 'fail', 'info']), effects };
      });
      const rows = names.flatMap((name, at) =>
        requests.flatMap(({ id, effects }) => [
          ...Array(effects[at].rows).fill([name, id]),
          ...(effects[at].undone ? [[`${name}:compensation`, id]] : []),
        ]),
      );
      const fits = ({ effects }, isCommitted) =>
        effects.every(({ rows: times, undone }) => (times > 0 && !undone) === isCommitted);
      const worlds = Array.from({ length: 2 ** requests.length }, (_, bits) => bits).filter(
        (bits) => requests.every((each, at) => fits(each, ((bits >> at) & 1) === 1)),
      );
      const hasMatch = requests.some(({ effects }) => effects.every((each) => each.rows > 0));
      const { verdict } = check(
        [...requests.map(({ id, type }) => pay(id, type)), observe(rows), observe(rows)],
        { parts: names.map((name) => ({ name, hasCompensation: true })) },
      );
      const ifBroken = hasMatch ? 'invalid' : 'unknown';
      const ifAtomic = worlds[0] > 0 ? 'valid' : 'unknown';
      expect(verdict, JSON.stringify(requests)).toBe(worlds.length === 0 ? ifBroken : ifAtomic);
      verdicts.add(verdict);
    }
    expect(verdicts.size).toBe(3);
  });

  it('counts a compensated effect as none, and a compensated part of a whole as partial', () => {
    const undone = { debit: ['a', 'b'], 'debit:compensation': ['b'] };
    const run = (credit) => check([pay('a'), pay('b', 'fail'), twice({ ...undone, credit })]);
    expect(run(['a']).statistics.judged).toBe(
      'atomic saw 1 request in all 2 parts and 1 in none (1 compensated)',
    );
    expect(run(['a', 'b']).anomalies[0].summary).toContain('debit compensated, credit applied');
  });

  it('allows requests in progress, also if each observation has another one', () => {
    const requests = [pay('a'), pay('b'), pay('c')];
    const first = final({ debit: ['a', 'b'], credit: ['a'] });
    const second = final({ debit: ['a', 'b', 'c'], credit: ['a', 'b'] });
    const whole = final({ debit: ['a', 'b', 'c'], credit: ['a', 'b', 'c'] });
    expect(check([...requests, first, second]).reason).toContain('still in progress');
    expect(check([...requests, first, second, whole]).verdict).toBe('valid');
  });

  it('reports a transaction that stays prepared, unless it preceded the first action', () => {
    const done = { debit: ['a'], credit: ['a'] };
    const old = { 'credit:prepared': ['old'] };
    const stuck = { ...done, 'credit:prepared': ['old', `tx-${UUID}`] };
    const before = [start(old), pay('a'), pay(UUID, 'info')];
    expect(check([...before, twice({ ...done, ...old })]).verdict).toBe('valid');
    expect(check([...before, twice(stuck)]).anomalies).toMatchObject([
      {
        kind: 'stays-prepared',
        summary: expect.stringContaining(`"tx-${UUID}" in west`),
        details: {
          requests: [{ id: UUID, parts: [{ outcome: 'missing' }, { outcome: 'prepared' }] }],
        },
      },
    ]);
  });

  it.each([
    [{ debit: ['a', 'b'], credit: [1, 2] }, 'the part credit returned the id of no request'],
    [{ debit: ['a', 'b'] }, 'it has no new rows'],
    [{ debit: ['a'], credit: ['b'] }, 'their ids never match'],
    [{ debit: [{ id: 'a' }], credit: ['a'] }, 'expected one id per row'],
    [{ debit: ['a'], 'debit:compensation': ['a'] }, 'the part credit'],
    [{ debit: ['a', 'b'], credit: ['a'], 'debit:compensation': [7] }, 'the compensation of debit'],
    [{ debit: ['a'], credit: ['a'], 'debit:compensation': [7] }, 'the compensation of debit'],
  ])('is unknown for %j', (lists, reason) => {
    expect(check([start(), pay('a'), pay('b'), twice(lists)])).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining(reason),
    });
  });

  it('is unknown if a list may be incomplete', () => {
    const notes = { mayBePartial: 'credit: the list may have a next page' };
    for (const debit of [['a'], ['a', 'b']]) {
      const { reason } = check([
        pay('a'),
        pay('b', 'info'),
        twice({ debit, credit: ['a'] }, notes),
      ]);
      expect(reason).toBe(notes.mayBePartial);
    }
  });

  it('is unknown if lists of a round size lack the newest requests, but not scattered ones', () => {
    const ids = Array.from({ length: 40 }, (_, at) => `r${at}`);
    const run = (rows) =>
      check([...ids.map((id) => pay(id)), twice({ debit: rows, credit: rows })]);
    expect(run(ids.slice(0, 25)).reason).toContain('returned exactly 25 rows');
    expect(run(ids.filter((_, at) => at % 4 === 0)).verdict).toBe('valid');
  });

  it('with by, finds a captured id inside a row', () => {
    const lists = { debit: [`order:${UUID}`], credit: [UUID] };
    const events = [start(), pay('a', 'ok', { captures: { key: UUID } }), twice(lists)];
    expect(check(events, { by: 'key' }).verdict).toBe('valid');
  });

  it('with by, does not pass half of a request whose id no client saw', () => {
    const requests = [start(), pay('a', 'ok', { captures: { key: 1 } }), pay('b', 'info')];
    const run = (credit) => check([...requests, twice({ debit: [1, 2], credit })], { by: 'key' });
    expect(run([1, 2]).verdict).toBe('valid');
    expect(run([1]).reason).toContain(
      '"2", which no request captured (debit applied, credit missing)',
    );
  });
});

describe('two checks of one action', () => {
  async function warningsOf(credited, more = []) {
    const rules = ['debited', 'credited'].map((name) => ({
      ...{ name, everyMs: null, withinMs: 1 },
      condition: { kind: 'exactlyOnce', ...SUBJECT },
    }));
    const workload = rulesWorkload('bank', [], [...rules, ...more]);
    const [checker] = workload.create({ random: createRandom(1) }).checkers;
    const events = [
      ...[pay('a'), pay('b', 'info')],
      observe(['a'], 'observe-final', 'debited'),
      observe(credited, 'observe-final', 'credited'),
    ];
    const { verdict, statistics } = await checker.check(historyOf(events));
    expect(verdict).toBe('valid');
    return statistics.warnings;
  }

  it('print the condition if they disagree about a request', async () => {
    expect(await warningsOf(['a'])).toBeUndefined();
    expect(await warningsOf(['a', 'b'])).toEqual([
      '1 unacknowledged request took effect only in part, such as b, which credited saw and debited did not; to fail on that, add the check `atomic: { allOrNothing: pay, parts: [debited, credited] }`',
    ]);
  });
});
