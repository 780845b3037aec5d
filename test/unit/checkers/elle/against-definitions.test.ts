// The checkers of transactions against the definitions of the models, on random small histories.
// `npx tsx bench/elle/brute-force.ts` does the same for as many as one likes.

import { expect, test } from 'vitest';
import { checkListAppend } from '../../../../checkers/elle/list-append.ts';
import { modelNames } from '../../../../checkers/elle/models.ts';
import type { Json } from '../../../../src/base/json.ts';
import type { Op } from '../../../../src/history/types.ts';
import { compareStandings, compareVerdicts } from '../../../support/isolation/disagreements.ts';
import { drawsFrom } from '../../../support/isolation/draws.ts';
import { DEFINITIONS } from '../../../support/isolation/oracle.ts';
import { randomHistory } from '../../../support/isolation/random-history.ts';
import { histories } from '../linearizable/random-histories.ts';

const models = Object.keys(DEFINITIONS);

test('every model that can be asked for has a definition', () => {
  expect(models.toSorted()).toEqual(modelNames.toSorted());
});

test.each(['rw-register', 'list-append'] as const)('no verdict on %s is wrong', (kind) => {
  const count = histories(1000);
  const wrong: string[] = [];
  const open = new Map(models.map((model) => [model, 0]));
  let emptyCount = 0;
  for (let seed = 1; seed <= count; seed += 1) {
    const history = randomHistory(kind, drawsFrom(seed));
    if (!history.some(({ type }) => type === 'ok')) emptyCount += 1;
    for (const { model, agreement, why } of compareStandings(history, kind, models)) {
      if (agreement === 'unknown') open.set(model, open.get(model)! + 1);
      else if (agreement !== 'right') wrong.push(`seed ${seed}: ${model} ${agreement} (${why})`);
    }
  }
  expect(wrong).toEqual([]);
  // Nothing is said of a history in which nothing completed.
  expect(open.get('serializable')).toBe(emptyCount);
});

// What decides a stronger model must not be what refutes a weaker one.
test.each(['rw-register', 'list-append'] as const)(
  'no verdict on %s is wrong where one model is asked for',
  (kind) => {
    const wrong: string[] = [];
    for (let seed = 1; seed <= histories(100); seed += 1) {
      const history = randomHistory(kind, drawsFrom(seed));
      for (const { model, agreement, why } of compareVerdicts(history, kind, models)) {
        if (agreement.startsWith('false'))
          wrong.push(`seed ${seed}: ${model} ${agreement} (${why})`);
      }
    }
    expect(wrong).toEqual([]);
  },
);

test.each(['strong-session-serializable', 'strong-session-snapshot-isolation'])(
  '%s: a session reads nothing of its own future, also where nobody knows how that ended',
  (model) => {
    const events = [
      ['invoke', 0, [['r', 'x', null]]],
      ['ok', 0, [['r', 'x', [1]]]],
      ['invoke', 0, [['append', 'x', 1]]],
      ['info', 0, [['append', 'x', 1]]],
      // What it does after that, which it must not do, hides nothing.
      ['invoke', 0, [['append', 'y', 1]]],
      ['ok', 0, [['append', 'y', 1]]],
    ] as const;
    const history = events.map(([type, process, value], index): Op => {
      return { index, time: index, type, process, f: 'txn', value: value as unknown as Json };
    });
    for (const length of [3, 4, 6]) {
      const report = checkListAppend(history.slice(0, length), { consistency: [model] });
      expect([length, report.verdict]).toEqual([length, 'invalid']);
    }
  },
);

test.each([30_227, 88_581, 92_069, 13_857])(
  'what a failed transaction appended as well as another one proves nothing (seed %i)',
  (seed) => {
    const history = randomHistory('list-append', drawsFrom(seed));
    const wrong = compareStandings(history, 'list-append', models).filter(({ agreement }) =>
      agreement.startsWith('false'),
    );
    expect(wrong).toEqual([]);
  },
);
