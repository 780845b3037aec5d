// The quick proof that registers were strictly serializable: what it proves is so by definition,
// and where there is an order it finds one.

import { describe, expect, it } from 'vitest';
import { defaultLoad, simulate } from '../../../../bench/elle/simulate.ts';
import { isPlainlySerial } from '../../../../checkers/elle/serial-order.ts';
import { readTransactions, repeatedValue } from '../../../../checkers/elle/transactions.ts';
import { createRandom } from '../../../../src/base/random.ts';
import { drawsFrom } from '../../../support/isolation/draws.ts';
import { judgeByDefinition } from '../../../support/isolation/oracle.ts';
import { randomHistory } from '../../../support/isolation/random-history.ts';
import { smallHistory } from '../../../support/isolation/small-history.ts';
import { scaled } from '../../../support/tiers.ts';

describe('the quick proof that registers were strictly serializable', () => {
  it('agrees with the definition on small histories', () => {
    const answers = { yes: 0, no: 0 };
    for (let seed = 1; seed <= scaled(1_500); seed += 1) {
      const history = randomHistory('rw-register', drawsFrom(seed));
      const table = readTransactions(history, 'rw-register');
      if (repeatedValue(table) !== undefined) continue;
      const isSerial = judgeByDefinition(smallHistory(history, 'rw-register'), [
        'strict-serializable',
      ]).get('strict-serializable');
      expect([seed, isPlainlySerial(table)]).toEqual([seed, isSerial]);
      answers[isSerial === true ? 'yes' : 'no'] += 1;
    }
    expect(Math.min(answers.yes, answers.no)).toBeGreaterThan(scaled(100));
  });

  it.each([
    ['a few clients on a few keys', {}],
    ['many clients on a few keys', { concurrency: 30, writesPerKeyMax: 100 }],
    ['many clients on many keys', { concurrency: 50, activeKeys: 500, writesPerKeyMax: 1_000 }],
    ['long transactions', { mopsMin: 6, mopsMax: 10 }],
  ])('finds an order of what %s did', (_what, over) => {
    for (let seed = 1; seed <= scaled(5); seed += 1) {
      const load = { ...defaultLoad('rw-register', 3_000), ...over };
      const table = readTransactions(simulate(load, createRandom(seed)), 'rw-register');
      expect([seed, isPlainlySerial(table)]).toEqual([seed, true]);
    }
  });
});
