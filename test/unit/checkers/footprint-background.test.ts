// Damage to amounts that background work moves too, from rows to the result of a trial.

import { describe, expect, it } from 'vitest';
import { footprintsChecker } from '../../../checkers/footprints/checker.ts';
import { Episodes, SAMPLES } from '../../../checkers/footprints/episodes.ts';
import { assess } from '../../../checkers/footprints/findings.ts';
import { READ_FOOTPRINT } from '../../../checkers/footprints/reading.ts';
import { FactMaker } from '../../../src/clients/footprints/fact-maker.ts';
import { entriesOf } from '../../../src/clients/footprints/numbers.ts';

/**
 * Each reading gives the step of each account since its episode began. The account `own` is new in
 * each episode. `own2` is that of the second sample, and any other name is the same account throughout.
 * `ledger` lists the amounts of new entries.
 */
function historyOf({ usual = { own: -30 }, control, first, late, ...options }) {
  const { effect = 'error', statuses = [200], second = 200, isTentative = false } = options;
  const maker = new FactMaker();
  const multiplied = (times) =>
    Object.fromEntries(
      Object.entries(usual).map(([name, step]) => [
        name,
        name === 'ledger' ? Array(times).fill(step).flat() : times * step,
      ]),
    );
  const sample = [
    ['first', usual, [200]],
    ['repeat', multiplied(second === 200 ? 2 : 1), [second]],
  ];
  const fault = { id: 'f', effect, isTentative };
  const episodes = [
    ...Array(SAMPLES).fill(sample),
    [
      ['first', first, statuses, { fault, hasRepeatedWrite: options.hasRepeatedWrite }],
      ['late', late ?? first, []],
    ],
    ...(control ? [[sample[0], ['late', control, []]]] : []),
  ];
  const readingOf = (n, [stage, steps, codes, fields]) => {
    const { ledger = [], ...accounts } = steps;
    const changes = Object.entries(accounts)
      .filter(([, step]) => step !== 0)
      .map(([name, step]) => ({
        table: 'accounts',
        key: name === 'own' ? `own${n + 1}` : name,
        before: { balance: 1000 },
        after: { balance: 1000 + step },
      }));
    changes.push(...ledger.map((amount) => ({ table: 'ledger', before: null, after: { amount } })));
    const facts = maker.ofChanges(changes, 'request');
    const responses = codes.map((status) => ({
      isOk: status < 400,
      status,
      format: 'json',
      fields: [],
    }));
    const entries = entriesOf(changes);
    return { stage, facts, entries, steps: maker.stepsOf(changes), responses, ...fields };
  };
  return episodes
    .flatMap((readings, n) =>
      [
        { stage: 'begin' },
        ...readings.map((each) => readingOf(n, each)),
        { stage: 'end', isServing: true },
      ].map((each) => ({ ...each, episode: `e${n}` })),
    )
    .map((value, index) => ({ type: 'ok', f: READ_FOOTPRINT, key: 'act', value, index }));
}

/** The failing class, or else the verdict. */
function resultOf(trial) {
  const { verdict, anomalies } = footprintsChecker.check(historyOf(trial));
  return anomalies?.[0].kind.split(':')[0] ?? verdict;
}

const DOUBLED = { first: { own: -60 }, control: { own: -32 } };
const TORN = {
  usual: { own: -30, shop: 30 },
  first: { own: -30 },
  control: { own: -32, shop: 30 },
};
const TWINS = { ...DOUBLED, effect: 'hold', statuses: [200, 200], second: 409 };
const SHARED = { usual: { one: -30 }, first: { one: -60 } };
const BOOKED = {
  usual: { own: -30, ledger: [-30] },
  first: { own: -60, ledger: [-30, -30] },
  control: { own: -32, ledger: [-30, -2] },
};
const LATE = { effect: 'late-reply', control: { own: -32 } };

it.each([
  ['stored-twice', 'fees of earlier requests', { ...DOUBLED, late: { own: -62, own2: -4 } }],
  ['stored-twice', 'a fee in percent', { ...DOUBLED, late: { own: -61.9 } }],
  ['stored-twice', 'unrelated work in another row', { ...DOUBLED, late: { own: -62, x: 7 } }],
  ['stored-twice', 'a shared account', { ...SHARED, late: { one: -80 }, control: { one: -32 } }],
  ['valid', 'a refund there', { ...SHARED, late: { one: -50 }, control: { one: -32 } }],
  ['unknown', 'larger fees there', { ...SHARED, late: { one: -80 }, control: { one: -35 } }],
  ['unknown', 'a partial refund', { ...DOUBLED, late: { own: -47 } }],
  ['unknown', 'work that only follows the fault', { first: { own: -60 }, late: { own: -62 } }],
  ['stored-twice', 'a booked fee', { ...BOOKED, late: { own: -62, ledger: [-30, -30, -2] } }],
  ['valid', 'a booked refund', { ...BOOKED, late: { own: -32, ledger: [-30, -30, -2, 30] } }],
  [
    'stored-twice',
    'an entry without its reversal',
    { ...BOOKED, late: { own: -30, ledger: [-30, -30] } },
  ],
  [
    'unknown',
    'a booked refund of another size',
    { ...BOOKED, late: { own: -17, ledger: [-30, -30, -2, 45] } },
  ],
  ['half-applied', 'a missing credit', { ...TORN, late: { own: -32, own2: -4 } }],
  ['valid', 'a completed credit', { ...TORN, late: { own: -32, shop: 30 } }],
  ['unknown', 'a credit of another size', { ...TORN, late: { own: -32, shop: 25 } }],
  ['twins-pass', 'twins with a fee each', { ...TWINS, late: { own: -64 } }],
  ['valid', 'a refunded twin', { ...TWINS, late: { own: -34 } }],
  [
    'not-stored',
    'a fee of the size of a lost debit',
    { first: {}, late: { own: -30, own2: -60 }, control: { own: -60 } },
  ],
  [
    'stored-twice',
    'a fee before the response',
    { ...LATE, first: { own: -62 }, hasRepeatedWrite: true },
  ],
  [
    'stored-twice',
    'many fees before the response',
    { ...SHARED, ...LATE, first: { one: -80 }, control: { one: -32 }, hasRepeatedWrite: true },
  ],
  ['valid', 'a fee during a late reply', { ...LATE, first: { own: -32, own2: -4 } }],
  [
    'valid',
    'many fees during a late reply to a single write',
    { ...SHARED, ...LATE, first: { one: -75 }, control: { one: -35 } },
  ],
  ['valid', 'a reservation that ends during a late reply', { ...LATE, first: {}, control: {} }],
])('reports %s for %s', (expected, _, trial) => {
  expect(resultOf(trial)).toBe(expected);
});

it.each([2, 5, 7.5, -3])(
  'agrees with counting the debits and refunds beside a fee of %d',
  (fee) => {
    const classes = ['not-stored', 'valid', 'stored-twice'];
    for (const debits of [0, 2]) {
      for (const lasting of [debits, 1]) {
        for (const fees of [0, 1, 2]) {
          const trial = {
            first: { own: -30 * debits },
            late: { own: -30 * lasting - fee * fees, own1: -2 * fee },
            control: { own: -30 - fee },
          };
          const result = resultOf(trial);
          // Without a debit, the row may belong to any request, and so may many fees.
          const mayBeFees = debits === 0 && lasting === 1 && fees !== 1 && fee >= 5;
          expect(result, JSON.stringify(trial)).toBe(mayBeFees ? 'unknown' : classes[lasting]);
        }
      }
    }
  },
);

describe('an exploring run', () => {
  it.each([
    [['stored-twice:act'], 'a quick fee', { own: -62 }],
    [[], 'a quick refund', { own: -30 }],
  ])('suspects %j after %s', (expected, _, late) => {
    const episodes = new Episodes();
    for (const op of historyOf({ first: { own: -60 }, late, isTentative: true })) episodes.add(op);
    const failing = assess(episodes).findings.filter(({ finding }) => finding.fails);
    expect(failing.map(({ finding }) => finding.kind)).toEqual(expected);
  });
});

it('keeps the result of a history from before the steps of rows were stored', () => {
  const history = historyOf({ ...DOUBLED, late: { own: -62 } }).map(
    ({ value: { steps, ...value }, ...op }) => ({ ...op, value }),
  );
  expect(footprintsChecker.check(history).verdict).toBe('valid');
});
