// Where copies and reads first differ, and which requests wrote the differing elements.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CopyShape } from '../../../checkers/copy-conflicts.ts';
import { shortenApart } from '../../../checkers/first-difference.ts';
import { divergedCopy } from '../../../checkers/replicas.ts';
import type { Json } from '../../../src/base/json.ts';
import { scaled } from '../../support/tiers.ts';
import { causesIn, operation, violation } from './support/logged-run.ts';

function diverged(copies: readonly Json[], shape?: CopyShape) {
  const values = Object.fromEntries(copies.map((each, at) => [`n${at + 1}`, JSON.stringify(each)]));
  const difference = { subject: 'it', values, content: shape && { key: 'k1', shape } };
  return divergedCopy('n2', [difference], { time: 0, limitMs: 1_000 });
}
const writes = (f: string) => [
  ...operation({ f, value: 5 }),
  ...operation({ f, value: 7, node: 'n2' }, { type: 'info' }),
];
const ORIGINS =
  'The value 5 is from append #0, which n1 acknowledged at 1.000s. The value 7 is from append #2, which ended as indeterminate on n2 at 3.000s.';

describe('the summary of long copies', () => {
  const pad = 'x'.repeat(70);
  const window = (middle: string): string => `…${'x'.repeat(12)}${middle}${'x'.repeat(12)}…`;

  it.each<[Json, Json, string]>([
    [
      `${pad}a${pad}`,
      `${pad}b${pad}`,
      `after 70 equal characters, n1 has ${window('a')}, n2 has ${window('b')}`,
    ],
    [`a${pad}`, `b${pad}`, `n1 has "a${'x'.repeat(12)}…, n2 has "b${'x'.repeat(12)}…`],
    [
      { a: pad, b: { c: 1 }, d: pad },
      { a: pad, b: { c: 2 }, d: pad },
      'at $.b.c, n1 has 1, n2 has 2',
    ],
    [{ pad, 'a b': 1 }, { pad }, 'at $["a b"], n1 has 1, n2 has no value'],
    [[pad, { id: 1, n: 3 }], [pad, { id: 1, n: 4 }], 'at $[*].n, n1 has 3, n2 has 4'],
    [{ pad, tags: [1, 2, 3] }, { pad, tags: [1, 3] }, 'at $.tags, 2 is only on n1'],
  ])('shows their first difference: %#', (one, other, text) => {
    expect(diverged([one, other]).summary.split('for it, ')[1]).toBe(text);
  });

  it('never abbreviates different values to the same text', async () => {
    const edit = fc.tuple(fc.nat(200), fc.constantFrom('', 'y', 'yy', '😀'));
    const textOf = ([at, piece]: [number, string]): string =>
      JSON.stringify(`${'x'.repeat(at)}${piece}`.padEnd(200, 'x'));
    await fc.assert(
      fc.property(fc.array(edit.map(textOf), { minLength: 2, maxLength: 4 }), (texts) => {
        expect(new Set(shortenApart(texts)).size).toBe(new Set(texts).size);
      }),
      { numRuns: scaled(800) },
    );
  });
});

describe('the cause of differing copies', () => {
  const of = (copies: Json[], shape: CopyShape | undefined, events: ReturnType<typeof writes>) =>
    causesIn({ results: violation('replicas', diverged(copies, shape)), events });

  it('names the write of each element of a list', () => {
    expect(
      of(
        [
          [1, 5],
          [1, 7],
        ],
        'list',
        writes('append'),
      ),
    ).toEqual({ 'differing-copies': ORIGINS });
  });

  it('names the write of the element that a set lacks', () => {
    expect(of([[1, 5], [1]], 'set', writes('add'))).toEqual({
      'differing-copies': 'The value 5 is from add #0, which n1 acknowledged at 1.000s.',
    });
  });

  it('is absent for a digest, an unwritten value, and one that was written twice', () => {
    expect(of([5, 7], undefined, writes('write'))).toEqual({});
    expect(of([[8], [9]], 'list', writes('append'))).toEqual({});
    expect(of([5, 7], 'register', [...writes('write'), ...writes('write')])).toEqual({});
  });
});

describe('the cause of contradictory reads', () => {
  const of = (f: string, one: Json, other: Json, key = 'k1') =>
    causesIn({
      results: violation('append', { ops: [5, 7] }),
      events: [
        ...writes(f),
        ...operation({ f: 'read' }, { value: one }),
        ...operation({ f: 'read', key, node: 'n2' }, { value: other }),
      ],
    });

  it('has the index and both appends', () => {
    expect(of('append', [1, 5, 7], [1, 7])).toEqual({
      'differing-reads': `The lists of read #4 (n1) and read #6 (n2) first differ at index 1. ${ORIGINS}`,
    });
  });

  it('reads the steps of transactions', () => {
    const steps: Json[] = [
      ['append', 'x', 5],
      ['append', 'x', 7],
      ['r', 'x', [5]],
      ['r', 'x', [7]],
    ];
    const events = steps
      .flatMap((step) => operation({ f: 'txn', value: [step] }))
      .map(({ key: _, ...event }) => event);
    const causes = causesIn({ results: violation('list-append', { ops: [5, 7] }), events });
    expect(causes['differing-reads']).toMatch(/index 0\. .* 7 is from transaction #2, which n1/);
  });

  it('is absent for a prefix, another key, and a set', () => {
    expect(of('append', [5], [5, 7])).toEqual({});
    expect(of('append', [5], [7], 'k2')).toEqual({});
    expect(of('add', [5, 7], [7, 5])).toEqual({});
  });
});
