// A weaker model must not cost much more than a stronger one that holds.

import { expect, it } from 'vitest';
import { snapshotHistory } from '../../../../bench/elle/snapshot-store.ts';
import { impliedModels, type Model } from '../../../../checkers/elle/models.ts';
import { checkRegisterModels } from '../../../../checkers/elle/register-soundness.ts';
import { checkRwRegister } from '../../../../checkers/elle/rw-register.ts';
import type { Json } from '../../../../src/base/json.ts';
import { createRandom } from '../../../../src/base/random.ts';
import type { History, Op } from '../../../../src/history/types.ts';
import { slowDescribe } from '../../../support/tiers.ts';

/** The checker reads its clock once for each batch of counted work. */
function workToProve(history: History, model: Model): number {
  let readings = 0;
  const budget = { now: () => readings++, timeMsMax: Infinity, memoryBytesMax: Infinity };
  const options = { consistency: [model], requiredOnly: true, budget };
  expect(checkRegisterModels(history, options).verdict, model).toBe('valid');
  return readings;
}

/** Appends transactions that run one after another, each in a new process. */
function followedBy(history: History, transactions: readonly Json[]): History {
  const more = transactions.flatMap((value, nth) =>
    (['invoke', 'ok'] as const).map((type) => ({ type, process: 100 + nth, f: 'txn', value })),
  );
  return [...history, ...more].map((op, index): Op => ({ ...op, index, time: index }));
}

const r = (key: number, value: number | null): Json => ['r', 9000 + key, value];
const w = (key: number, value: number): Json => ['w', 9000 + key, value];

slowDescribe('a long history of a snapshot store', () => {
  it.each([
    { lag: 0, strongest: 'strong-snapshot-isolation' },
    { lag: 0, strongest: 'causal-biswas-enea' },
    { lag: 5, strongest: 'strong-session-snapshot-isolation' },
  ] as const)(
    'needs at most 1.5 times the work of $strongest for a weaker model',
    ({ lag, strongest }) => {
      const history = snapshotHistory(4_000, createRandom(1), lag);
      const limit = 1.5 * workToProve(history, strongest);
      for (const model of impliedModels(strongest)) {
        expect(workToProve(history, model), model).toBeLessThanOrEqual(limit);
      }
    },
  );

  it.each([
    { name: 'a stale read', verdict: 'valid', tail: [[w(1, 1)], [r(1, null)]] },
    {
      name: 'a fractured read that only the search finds',
      verdict: 'invalid',
      tail: [
        [w(1, 1), w(2, 1)],
        [w(1, 2), w(2, 2)],
        [r(1, 1), r(2, 2)],
      ],
    },
  ])('is $verdict with $name', ({ verdict, tail }) => {
    const history = followedBy(snapshotHistory(2_001, createRandom(1)), tail);
    for (const model of ['snapshot-isolation', 'prefix']) {
      expect(checkRegisterModels(history, { consistency: [model] }).verdict, model).toBe(verdict);
    }
  });
});

it('an assumption that the model does not imply can change the verdict', () => {
  const history = followedBy([], [[w(1, 1)], [r(1, null)]]);
  const consistency = ['serializable'];
  expect(checkRwRegister(history, { consistency }).verdict).toBe('valid');
  expect(checkRwRegister(history, { consistency, linearizableKeys: true })).toMatchObject({
    verdict: 'invalid',
    anomalies: [{ kind: 'cyclic-versions' }],
  });
});
