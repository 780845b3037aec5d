import { describe, expect, it } from 'vitest';
import { diagnose } from '../../../../../checkers/diagnosis/diagnose.ts';
import type { Hypothesis } from '../../../../../checkers/diagnosis/hypotheses.ts';
import { firstOrAll, scaled } from '../../../../support/tiers.ts';
import { plantedHistory } from './planted.ts';
import { classify, findings, historyOf, LIMITS } from './scripts.ts';

describe('the diagnosis of lists', () => {
  it.each([
    [
      'n1 x+1; n2 x=; n2 x=1',
      'the read of key x by #2 (n2, 3.00 s) was stale: it lacks 1, which #0 (n1, 1.00 s) had already appended',
    ],
    [
      'n1 x+1; n2 x+2; n2 x=2',
      'the append of 1 to key x was lost: 1 was acknowledged to #0 (n1, 1.00 s), but is missing from #4 (n2, 5.00 s) on',
    ],
    [
      'n1 x+1; n2 x=1,1',
      'the append of 1 to key x by #0 (n1, 1.00 s) took effect twice: #2 (n2, 3.00 s) read it more than once',
    ],
    [
      'n1 x+1 fail; n2 x=1',
      'the append of 1 to key x by #0 (n1, 1.00 s) took effect although it was refused: #2 (n2, 3.00 s) read it',
    ],
    [
      'n1 x+1; n2 x+2; n1 x=1; n2 x=2',
      'nodes served diverging states of key x: #4 (n1, 5.00 s) read 1 at the position where #6 (n2, 7.00 s) read 2',
    ],
  ])('states the evidence of %s', async (script, assumption) => {
    expect(await classify(historyOf(script))).toMatchObject({
      occurrences: [{ assumption, key: 'x' }],
      rest: [],
    });
  });

  it('counts the lost appends of all occurrences', async () => {
    const history = historyOf('n1 x+1; n1 x+2; n2 x+3; n2 x=3; n1 y+1; n2 y+2; n2 y=2');
    const { diagnoses } = await diagnose(() => classify(history), LIMITS);
    expect(diagnoses).toMatchObject([
      {
        count: 2,
        summary: expect.stringMatching(
          / on\. In all, at least 3 acknowledged writes are missing\.$/,
        ),
      },
    ]);
  });

  it.each([
    ['one last read that misses an append', 'n1 x+1; n2 x=', 'lost-write-or-stale-read'],
    ['an append that all nodes miss', 'n1 x+1; n1 x=1; n2 x=; n1 x=', 'lost-write'],
    ['a node that stays behind', 'n1 x+1; n2 x=; n1 x=1; n2 x=; n2 x=', 'stale-read'],
    ['a rollback', 'n3 x+1 info; n1 x=1; n2 x=; n2 x+2; n2 x=2; n1 x=2', 'lost-write'],
    ['two orders', 'n1 x+1 | n2 x+2; n1 x=1,2; n2 x=2,1', 'diverged-nodes'],
    [
      'two orders on one node',
      'n1 x+1 | n2 x+2; n1 x=1,2; n1 x=2,1',
      'G-single-item-realtime incompatible-order',
    ],
    [
      'a split brain that heals',
      'n2 x+2; n1 x=; n1 x+1; n2 x=2; n1 x=1; n1 x=2; n2 x=2',
      'diverged-nodes lost-write',
    ],
    [
      'a stale read and a later loss',
      'n1 x+1; n2 x=; n2 x=1; n1 x+2; n1 x=1; n2 x=1',
      'lost-write stale-read',
    ],
    [
      'a stale read of an append that is then lost',
      'n1 x+1; n2 x=; n2 x=1; n1 x=; n2 x=',
      'lost-write stale-read',
    ],
    [
      'a stale read with a duplicate',
      'n1 x+1; n1 x+2; n2 x=1,1; n2 x=1,2',
      'write-applied-twice stale-read',
    ],
    [
      'a stale read with a refused value',
      'n1 x+1 fail; n1 x+2; n2 x=1; n2 x=1,2',
      'refused-write-applied stale-read',
    ],
    ['a stale read with an unknown value', 'n1 x+1; n2 x=9; n2 x=9,1', 'stale-read garbage-read'],
    ['a read of the future', 'n2 x=1; n1 x+1; n1 x=1', 'G1c-realtime'],
    ['a stale snapshot', 'n3 x+1 y+1 info; n1 x=1; n2 y=; n2 y=1', 'stale-read'],
    ['a lost transaction', 'n1 x= x+1 y+1; n2 x= x+2; n2 x=2 y=', 'lost-write'],
  ])('names %s', async (_, script, expected) => {
    expect((await findings(historyOf(script))).join(' ')).toBe(expected);
  });

  it.each([
    ['G2-item', 'n1 x= y+1 | n2 y= x+1; n1 x=1 y=1'],
    ['G2-item', 'n1 x= y+1; n2 y= x+1; n1 x=1 y=1'],
    ['G-single-item', 'n1 x+1 y+1; n2 x= y=1; n1 x=1 y=1'],
    ['lost-update', 'n1 x= x+1 | n2 x= x+2; n1 x=2; n2 x=2'],
    ['G1a', 'n1 x+1 y+1 fail | n2 x=1; n2 x= y='],
    ['G1b', 'n1 x+1 x+2; n2 x=1; n2 x=1,2'],
    ['G1c', 'n1 x+1 y=1 | n2 y+1 x=1'],
  ])('keeps the name %s in %s', async (kind, script) => {
    const alone = await findings(historyOf(script));
    expect(alone).toContain(kind);
    expect((await classify(historyOf(script))).occurrences).toEqual([]);
    expect(await findings(historyOf(`${script}; n1 z+1; n2 z=; n2 z=1`))).toEqual([
      'stale-read',
      ...alone,
    ]);
  });

  it.each([
    ['serializable', 'n1 x+1; n1 x=; n1 x=1', []],
    ['serializable', 'n1 x+1; n1 x+2; n1 x=2', []],
    ['serializable', 'n1 x+1; n1 x=1; n1 x+2; n1 x=2', ['lost-write']],
    ['sequential', 'n1 x+1; n2 x=; n2 x=1', []],
    ['sequential', 'n1 x+1; n1 x=; n1 x=1', ['stale-read']],
    ['strong-snapshot-isolation', 'n1 x+1; n2 x=; n2 x=1', ['stale-read']],
    ['read-uncommitted', 'n1 x+1 fail; n1 x=1', []],
  ])('reports only what %s forbids in %s', async (model, script, expected) => {
    const found = await findings(historyOf(`${script}; n3 z+1; n3 z=1,1`), {
      consistency: [model],
    });
    expect(found.sort()).toEqual([...expected, 'write-applied-twice']);
  });

  it.each(['read-your-writes', 'causal', 'sequential'])(
    'shows a read that %s forbids',
    async (model) => {
      const history = historyOf('n1 x+1; n2 x=; n1 x=; n1 x=1');
      const { occurrences, rest } = await classify(history, { consistency: [model] });
      expect([occurrences[0]?.ops, rest]).toEqual([[0, 4], []]);
    },
  );

  it('finds every hypothesis although the checker of a model stops at one anomaly', async () => {
    const history = historyOf('n1 x+1; n2 x=; n2 x=1; n1 x+2; n1 x=1; n2 x=1');
    expect(await findings(history, { consistency: ['linearizable'] })).toEqual([
      'lost-write',
      'stale-read',
    ]);
  });

  it('allows a read to miss a buffered write of its transaction', async () => {
    const history = historyOf('n1 x+1 x=; n2 x=; n2 x=1');
    expect(await findings(history, { bufferedWrites: true })).toEqual(['stale-read']);
    expect(await findings(history)).toContain('internal');
  });

  it('does not call a lasting divergence a loss if the history has no nodes', async () => {
    const history = historyOf('n1 x+1; n2 x+2; n1 x=1; n2 x=2; n1 x=1; n2 x=2');
    expect(await findings(history.map(({ node: _, ...op }) => op))).toEqual(['diverged-nodes']);
  });

  it('classifies thousands of anomalies within two passes, and none without a budget', async () => {
    const history = historyOf(`n1 x+1; ${'n2 x=; '.repeat(2_000)}n1 x+2; n1 x+3; n1 x=1,3`);
    const { occurrences, rest } = await classify(history, {}, 2 * history.length);
    expect([occurrences.length, rest]).toEqual([2_001, []]);
    const stopped = await classify(history, {}, 10);
    expect(stopped.occurrences).toEqual([]);
    expect(stopped.rest).not.toEqual([]);
  });
});

describe.each(firstOrAll([1, 4]))('generated transactions of up to %i operations', (size) => {
  const PLANTED: readonly Hypothesis[] = [
    'diverged-nodes',
    'lost-write',
    'write-applied-twice',
    'refused-write-applied',
    'stale-read',
  ];
  const seeds = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

  it.each(PLANTED)('%s is never misnamed, and is named in nine of ten', async (name) => {
    const results: string[] = [];
    for (const seed of seeds(scaled(100))) {
      const found = await findings(plantedHistory(seed, [name], size));
      expect(PLANTED.filter((other) => other !== name && found.includes(other))).toEqual([]);
      expect(found).not.toContain('partial-commit');
      // A timeout can make the planted anomaly legal.
      if (found.length > 0) results.push(found.join());
    }
    expect(
      results.filter((found) => found === name).length / results.length,
    ).toBeGreaterThanOrEqual(0.9);
  });

  it.each(PLANTED.slice(0, -1))('a stale read does not hide %s on its key', async (name) => {
    for (const seed of seeds(scaled(16))) {
      const found = await findings(plantedHistory(seed, [name, 'stale-read'], size));
      const withoutStaleRead = await findings(plantedHistory(seed, [name], size));
      expect(found.filter((id) => id !== 'stale-read')).toEqual(withoutStaleRead);
    }
  });
});
