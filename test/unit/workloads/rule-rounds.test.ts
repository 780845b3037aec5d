// Rounds of requests for a renewed resource, and the gaps of a run, in virtual time.

import { expect, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import { limit } from '../../../src/generator/limit.ts';
import { phases } from '../../../src/generator/phases.ts';
import { simulate } from '../../../src/generator/simulate.ts';
import { stagger } from '../../../src/generator/stagger.ts';
import { rulesWorkload } from '../../../workloads/rules/rules.ts';

const open = { name: 'open', id: 'uuid', values: { hall: { min: 1, max: 99 } }, weight: 1 };
const book = { ...open, name: 'book', renewal: { action: 'open', isRefill: false } };
const refilled = { ...book, renewal: { action: 'open', isRefill: true } };
const SOLD_OUT = { type: 'fail', error: { code: 'refused', text: 'sold out' } };

function create(actions, fields) {
  const rule = { name: 'rule', condition: { kind: 'noRows' }, everyMs: null, withinMs: 10_000 };
  return rulesWorkload('shop', actions, [{ ...rule, ...fields }]).create({
    random: createRandom(1),
  });
}

/** By default, actions succeed and observations return no rows. */
function perform(generator, answer, concurrency = 10) {
  return simulate(generator, {
    concurrency,
    answer: (op, turn) => ({ type: 'ok', latencyNs: 1e6, value: [], ...answer?.(op, turn) }),
  }).filter(({ type }) => type === 'invoke');
}

function rounds({ probes, generator }) {
  const pace = { random: createRandom(2), rate: 2, gaps: 'uniform' };
  return probes.inRounds(stagger(pace, limit(20, generator)));
}

it.each([1, 3, 10])('%i clients compete after each renewal, even at a low rate', (clients) => {
  const ops = perform(rounds(create([book, open])), null, clients);
  expect(ops.map(({ f }) => f[0]).join('')).toBe('obbbb'.repeat(5));
  const [{ value }, ...rivals] = ops.slice(-5);
  expect(rivals).toMatchObject(Array(4).fill({ value: { round: value.id, hall: value.hall } }));
  expect(rivals.filter(({ time }) => time === rivals[0].time)).toHaveLength(Math.min(4, clients));
});

it('after an indeterminate renewal, requests use the last acknowledged one', () => {
  const ops = perform(rounds(create([book, open])), (_, turn) => turn === 5 && { type: 'info' });
  expect([ops[6].value.round, ops[11].value.round]).toEqual([ops[0].value.id, ops[10].value.id]);
});

it('observes the state before a refill can erase it', () => {
  const ops = perform(rounds(create([refilled, open], { everyMs: 60_000 })));
  expect(ops.map(({ f }) => f).join(' ')).toContain(
    'book observe open book book book book observe',
  );
});

it('rehearses two actions that need the same single seat', () => {
  const rehearsal = create([book, { ...book, name: 'gift' }, open]).probes.rehearse(30_000, 10);
  const sold = new Set();
  perform(rehearsal.generator, ({ value: { round } }) => {
    if (sold.has(round)) return SOLD_OUT;
    if (round !== undefined) sold.add(round);
  });
  expect([rehearsal.problems(), sold.size]).toEqual([[], 2]);
});

it.each([
  [{ kind: 'sum', total: 'unchanged' }, [expect.stringMatching(/open changed the sum .* by 1;/)]],
  [{ kind: 'change', terms: [{ action: 'open', sign: 1 }] }, []],
])('the rehearsal compares the sum %j with the renewal', (condition, problems) => {
  const rehearsal = create([book, open], { condition }).probes.rehearse(30_000);
  let seats = 0;
  perform(rehearsal.generator, ({ f }) => ({ value: [f === 'open' ? seats++ : seats] }));
  expect(rehearsal.problems()).toEqual(problems);
});

it.each([
  ['nothing', book, SOLD_OUT, /^$/],
  ['a resource that never runs out', book, {}, /no request for the resource of open was refused/],
  ['a refill before a final check', refilled, SOLD_OUT, /open may have erased a violation/],
])('warns of %s', (_, action, last, warning) => {
  const work = create([action, open]);
  perform(rounds(work), (_op, turn) => turn % 5 === 4 && last);
  expect(work.probes.gaps(0).warnings.join()).toMatch(warning);
});

it('warns of a renewed resource that was refused only without a successful rival', () => {
  const work = create([book, open]);
  perform(rounds(work), (_, turn) => turn >= 5 && turn < 10 && SOLD_OUT);
  expect(work.probes.gaps(0).warnings.join()).toMatch(/may never have competed/);
});

it.each([
  [1, 'untested'],
  [10, 'warnings'],
])('a stock that %i clients use up is listed in %s', (clients, list) => {
  const { generator, probes } = create([open]);
  perform(limit(30, generator), (_, turn) => turn >= 5 && SOLD_OUT, clients);
  expect(probes.gaps(0)[list].join()).toMatch(/open kept being refused.*renewedBy/);
});

it.each([
  ['the ids of another action', { kind: 'exactlyOnce', action: 'note' }, [], false],
  ['its ids', { kind: 'atMostOnce', action: 'open' }, [], true],
  ['noRows', { kind: 'noRows' }, [], true],
  ['a script', { kind: 'passes' }, [], true],
  ['a constant sum', { kind: 'sum', total: 1 }, [], true],
  ['a sum of another action', { kind: 'change', terms: [{ action: 'note', sign: 1 }] }, [], true],
  ['the ids of an action that it renews', { kind: 'exactlyOnce', action: 'book' }, [book], true],
])('an untested action, with a check of %s', (_, condition, others, isGap) => {
  const { probes } = create([open, { ...open, name: 'note' }, ...others], { condition });
  const { untested, uncheckedActions } = probes.gaps(0);
  expect(untested.join().includes('action open')).toBe(isGap);
  expect(uncheckedActions.some(({ name }) => name === 'open')).toBe(!isGap);
});

it('without faults, only the first run of a sweep warns of a query that may lag', () => {
  const { probes } = create([open]);
  perform(probes.rehearse(30_000).generator);
  expect(probes.gaps(0).warnings).toEqual([]);
  expect(probes.gaps(0, true).warnings.join()).toMatch(/never showed a new request/);
});

it.each([
  ['old rows of a stalled worker', 5, 99, 'invalid', 1],
  ['old rows of a healthy worker', 5, 0.5, 'valid', 1],
  ['a scheduled job that is pending at the deadline', 9.5, 12, 'valid', 1],
  ['all rows of a healthy worker', 0, 0.5, 'valid', 0],
])('after a recovery, a query for %s', (_, fromSeconds, untilSeconds, verdict, warnings) => {
  const work = create([open]);
  const final = {
    next(context) {
      work.probes.watchBackground();
      return work.final().next(context);
    },
    update: () => final,
  };
  const history = simulate(phases(work.probes.rehearse(30_000).generator, final), {
    concurrency: 1,
    answer({ time }) {
      const isShown = time > fromSeconds * 1e9 && time < untilSeconds * 1e9;
      return { type: 'ok', latencyNs: 1e6, value: isShown ? ['job'] : [] };
    },
  });
  expect(work.checkers[0].check(history).verdict).toBe(verdict);
  expect(work.probes.gaps(0).warnings).toHaveLength(warnings);
});
