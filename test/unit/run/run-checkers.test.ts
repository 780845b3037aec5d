// How checkers share a deadline, on a clock that only they advance.

import { expect, it } from 'vitest';
import { independentKeys } from '../../../checkers/independent.ts';
import { runCheckers } from '../../../src/run/judging/run-checkers.ts';

const VALID = { verdict: 'valid' };
const INVALID = { verdict: 'invalid', anomalies: [{ kind: 'bug', summary: 'A bug.', ops: [] }] };

function setUp(limits: object = { deadline: 1_000 }) {
  let time = 0;
  const budget = { timeMsMax: 1_000, memoryBytesMax: Infinity, now: () => time, ...limits };
  const needing = (ms: number, result: object, { ignoresBudget = false } = {}) => ({
    name: 'checker',
    promise: null,
    check(_history, { timeMsMax }) {
      const finishes = ignoresBudget || ms <= timeMsMax;
      time += finishes ? ms : timeMsMax;
      return finishes ? result : { verdict: 'unknown', reason: 'timed out' };
    },
  });
  return { budget, needing };
}

const verdicts = (results: object) => Object.values(results).map(({ verdict }) => verdict);

it('finds and saves a cheap violation behind checkers that never finish', async () => {
  const { budget, needing } = setUp();
  const saved: object[] = [];
  const onViolation = async (soFar: object) => void saved.push(soFar);
  const checkers = [needing(Infinity, VALID), needing(Infinity, VALID), needing(10, INVALID)];
  const results = await runCheckers(checkers, [], { ...budget, onViolation });
  expect(verdicts(results)).toEqual(['unknown', 'unknown', 'invalid']);
  expect(saved[0]).toEqual(results);
  expect(budget.now()).toBe(1_000);
});

it('gives a slow checker the time that the others leave', async () => {
  const { budget, needing } = setUp();
  const results = await runCheckers([needing(850, VALID), needing(10, VALID)], [], budget);
  expect(verdicts(results)).toEqual(['valid', 'valid']);
});

it('gives each checker the whole limit without a deadline', async () => {
  const { budget, needing } = setUp({});
  const results = await runCheckers([needing(900, VALID), needing(900, VALID)], [], budget);
  expect(verdicts(results)).toEqual(['valid', 'valid']);
});

it.each([
  [VALID, 'unknown'],
  [INVALID, 'invalid'],
])('starts no key or checker after the deadline (%#)', async (result, verdict) => {
  const { budget, needing } = setUp();
  const slow = independentKeys(needing(2_000, result, { ignoresBudget: true }));
  const history = ['a', 'b'].map((key) => ({ process: 0, key }));
  const results = await runCheckers([slow, needing(0, VALID)], history, budget);
  expect(verdicts(results)).toEqual([verdict, 'unknown']);
  expect(budget.now()).toBe(2_000);
});
