// What a report says of the models of transactions.

import { expect, it } from 'vitest';
import type { Json } from '../../../src/base/json.ts';
import { modelLines } from '../../../src/report/failure/transactions.ts';
import { plainText } from '../../../src/report/line.ts';
import type { RunResults } from '../../../src/results/run.ts';

function linesOf(statistics: Json): readonly string[] {
  const checkers = { 'list-append': { verdict: 'valid', statistics } };
  return modelLines({ checkers } as unknown as RunResults).map(plainText);
}

const holds = { standing: 'holds' };
const refuted = { standing: 'refuted', by: 'G2-item' };
const undecided = (why: string): Json => ({ standing: 'undecided', why });

it('calls no model the strongest while another is undecided', () => {
  const standings = {
    'snapshot-isolation': holds,
    'repeatable-read': refuted,
    'update-serializable': undecided('the time is spent'),
  };
  const statistics = { standings, strongest: ['snapshot-isolation'], refuted: ['repeatable-read'] };
  expect(linesOf(statistics)).toEqual([
    'holds: snapshot-isolation, and all weaker models',
    'violated: repeatable-read by G2-item, and all stronger models',
    'undecided: update-serializable: the time is spent',
  ]);
});

it.each(['it was not requested', 'it was not asked for'])(
  'calls none the strongest if a model is undecided because %s',
  (why) => {
    const standings = {
      'read-committed': holds,
      serializable: undecided(why),
    };
    expect(linesOf({ standings, strongest: ['read-committed'], refuted: [] })).toEqual([
      'holds: read-committed, and all weaker models',
    ]);
  },
);

it('says nothing where nothing was found out', () => {
  const standings = { serializable: undecided('the time is spent') };
  expect(linesOf({ standings, strongest: [], refuted: [] })).toEqual([]);
  expect(linesOf({})).toEqual([]);
});
