// Each fast path of the transaction checkers against the general one, on seeded random histories.

import { expect, test } from 'vitest';
import { acceptsEvents, checkEvents } from '../../../../checkers/accepts-events.ts';
import type { CheckResult } from '../../../../checkers/checker.ts';
import { NIL_CODE, PairIndex } from '../../../../checkers/elle/interner.ts';
import { checkListAppend, listAppendChecker } from '../../../../checkers/elle/list-append.ts';
import { impliedModels, modelNames } from '../../../../checkers/elle/models.ts';
import {
  checkRegisterModels,
  registerModelsChecker,
} from '../../../../checkers/elle/register-soundness.ts';
import { checkRwRegister } from '../../../../checkers/elle/rw-register.ts';
import { emptyWriteIndex } from '../../../../checkers/elle/write-index.ts';
import { createRandom } from '../../../../src/base/random.ts';
import type { Events } from '../../../../src/history/events.ts';
import { PackedHistory } from '../../../../src/history/packed/packed-history.ts';
import { drawsFrom } from '../../../support/isolation/draws.ts';
import { randomHistory } from '../../../support/isolation/random-history.ts';
import { scaled } from '../../../support/tiers.ts';
import { respelled } from '../../history/import/transaction-files.ts';

const budget = { timeMsMax: 1000, memoryBytesMax: 2 ** 30, now: () => 0 };

test.each([
  ['list-append', checkListAppend, checkRegisterModels],
  ['rw-register', checkRegisterModels, checkListAppend],
] as const)('a packed %s history gets the same report as an array', (kind, check, wrongCheck) => {
  const verdicts = new Set<string>();
  for (let seed = 1; seed <= scaled(800); seed += 1) {
    const random = createRandom(seed);
    const ops = respelled(randomHistory(kind, drawsFrom(seed)), random);
    const history = ops.map((op) => ({ ...op, index: 5 + 3 * op.index }));
    const options = { consistency: [random.pick(modelNames)] };
    const expected = check(history, options);
    expect(check(PackedHistory.of(history), options), `seed ${seed}`).toEqual(expected);
    expect(wrongCheck(PackedHistory.of(history)), `seed ${seed}`).toEqual(wrongCheck(history));
    verdicts.add(expected.verdict);
  }
  expect([...verdicts]).toEqual(expect.arrayContaining(['valid', 'invalid']));
});

test('the quick proof of weak models changes no verdict and no anomaly', () => {
  const weak = [...impliedModels('causal-biswas-enea'), 'snapshot-isolation'];
  const paths = new Set<string>();
  for (let seed = 1; seed <= scaled(2400); seed += 1) {
    const random = createRandom(seed);
    const history = randomHistory('rw-register', drawsFrom(seed));
    const assumption = random.pick(['writesFollowReads', 'sequentialKeys', 'linearizableKeys']);
    const options = { consistency: [random.pick(weak)], [assumption]: random.chance(1, 2) };
    const expected = checkRwRegister(history, options);
    const report = checkRwRegister(history, { ...options, requiredOnly: true });
    if (expected.verdict === 'valid') expect(report.verdict, `seed ${seed}`).toBe('valid');
    else expect(report, `seed ${seed}`).toEqual(expected);
    const isQuick = report.statistics['dependencies'] !== expected.statistics['dependencies'];
    paths.add(isQuick ? 'quick' : report.verdict);
  }
  expect([...paths]).toEqual(expect.arrayContaining(['quick', 'valid', 'invalid']));
});

test('the direct index of writes agrees with the hash table, also outside its ranges', () => {
  const random = createRandom(1);
  const lowest = [1, NIL_CODE, -3, 6];
  const direct = emptyWriteIndex(lowest, [5, -NIL_CODE, 1, 10], 20);
  const hashed = new PairIndex(20);
  expect(direct).not.toBeInstanceOf(PairIndex);
  for (let mop = 0; mop < 20; mop += 1) {
    const key = random.pick([0, 2, 3]);
    const code = lowest[key]! + random.int(5);
    expect(direct.add(key, code, mop)).toBe(hashed.add(key, code, mop));
  }
  const codes = [NIL_CODE, ...Array.from({ length: 20 }, (_, i) => i - 6)];
  for (const key of lowest.keys()) {
    expect(codes.map((code) => direct.get(key, code))).toEqual(
      codes.map((code) => hashed.get(key, code)),
    );
  }
  expect(emptyWriteIndex([1], [1000], 2)).toBeInstanceOf(PairIndex);
});

test.each([
  [listAppendChecker(), ['append', 1, 1], ['r', 1, [1]]],
  [registerModelsChecker(), ['w', 1, 1], ['r', 1, 1]],
])('$name builds no event of a valid packed history', async (checker, write, read) => {
  const history = PackedHistory.of(
    [write, read].map((mop, index) => ({
      index,
      time: 0,
      type: 'ok',
      process: 0,
      f: 'txn',
      value: [mop],
    })),
  );
  history.valueAt = () => expect.unreachable('an event was built');
  expect((await checkEvents(checker, history, budget)).verdict).toBe('valid');
});

test('a wrapper around a checker that accepts events still gets an array', async () => {
  const check = (events: Events): CheckResult => ({
    verdict: 'valid',
    statistics: Array.isArray(events),
  });
  const checker = { name: 'is-array', promise: null, check: acceptsEvents(check) };
  const wrapper = { ...checker, check: (events: Events) => check(events) };
  expect((await checkEvents(checker, new PackedHistory(), budget)).statistics).toBe(false);
  expect((await checkEvents(wrapper, new PackedHistory(), budget)).statistics).toBe(true);
});
