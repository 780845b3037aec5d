import { describe, expect, it } from 'vitest';
import { listAppendChecker } from '../../../../../checkers/elle/list-append.ts';
import type { History } from '../../../../../src/history/types.ts';
import { scaled } from '../../../../support/tiers.ts';
import { classify, findings, historyOf, LIMITS } from './scripts.ts';
import { shardedHistory } from './sharded-store.ts';

/** One of each family of the models that have atomic commits. */
const ATOMIC_MODELS = [
  'read-committed',
  'read-committed-biswas-enea',
  'strong-read-committed',
  'read-atomic',
  'causal',
  'snapshot-isolation',
  'view-serializable',
  'serializable',
  'sequential',
  'strong-snapshot-isolation',
  'strict-serializable',
];

const check = async (history: History, model: string) =>
  listAppendChecker({ consistency: [model] }).check(history, LIMITS);

describe('the diagnosis of a partial commit', () => {
  it.each([
    [
      'n1 x+1 y+1; n1 y+2; n2 x=1 y=2',
      'the transaction #0 (n1, 1.00 s) took effect only in part: #4 (n2, 5.00 s) read its append of 1 to key x, but its append of 1 to key y is missing from #4 (n2, 5.00 s) on',
    ],
    [
      'n1 x+1 y+1 z+1 fail; n2 x=1; n1 y+2 z+2; n2 x=1 y=2 z=2',
      'the transaction #0 (n1, 1.00 s), which was refused, took effect only in part: #6 (n2, 7.00 s) read its append of 1 to key x, but its appends of 1 to key y and 1 to key z are missing from #6 (n2, 7.00 s) on',
    ],
  ])('names the transaction and the missing keys of %s', async (script, assumption) => {
    expect(await classify(historyOf(script))).toMatchObject({
      occurrences: [{ hypotheses: ['partial-commit'], assumption, key: 'y' }],
      rest: [],
    });
  });

  it.each([
    ['an indeterminate transaction', 'n3 x+1 y+1 info; n1 x=1; n1 y+2; n2 y=2; n2 x=1'],
    ['a part that all nodes miss', 'n1 x+1 y+1; n1 x=1 y=; n2 x=1 y='],
    ['a part that a final read misses', 'n1 x+1 y+1; n1 x=1 y= final'],
    ['a part that the read after all writes misses', 'n1 x+1 y+1; n1 z+1; n1 x=1; n1 y='],
    ['a part that one shard rolls back', 'n1 x+1 y+1; n2 x=1 y=1; n1 y+2; n2 x=1 y=2'],
    ['a missing second append to one key', 'n1 x+1 x+2; n2 x=1; n1 x+3; n2 x=1,3'],
    ['a missing first append to one key', 'n1 x+1 x+2; n1 x+3; n2 x=2,3'],
    ['a transaction that read its missing part', 'n1 x+1 y+1 y=1; n1 y+2; n2 x=1 y=2'],
    ['a third part without proof', 'n1 x+1 y+1 z+1; n1 y+2; n2 x=1 y=2 z='],
  ])('explains all anomalies of %s', async (_, script) => {
    expect(await findings(historyOf(script))).toEqual(['partial-commit']);
  });

  it.each([
    ['a fractured read that heals', 'n1 x+1 y+1; n2 x=1 y=; n2 x=1 y=1', 'G-single-item'],
    ['one fractured read at the end', 'n1 x+1 y+1; n2 x=1 y=', 'G-single-item'],
    ['a node that stays behind', 'n1 x+1 y+1; n1 y=1; n2 x=1 y=; n2 x=1 y=', 'G-single-item'],
    ['a part that arrives late', 'n1 x+1 y+1; n1 y+2; n2 x=1 y=2; n2 y=2,1', 'G-single-item'],
    ['a last read that misses both parts', 'n2 x+1 y+1; n1 y+2; n2 x= y=; n1 y=1,2', 'stale-read'],
    [
      'a stale read before the last one',
      'n2 x= y= x+1; n1 x+2 fail; n2 x=1; n2 x=; n2 y+3 x+4; n2 y=3 x+5 y+6; n1 y=3,6; n2 x= y=; n1 y=3,6',
      'stale-read',
    ],
    ['a lost transaction', 'n1 x+1 y+1; n1 x+2 y+2; n2 x=2 y=2', 'lost-write'],
    ['a rollback', 'n1 x+1 y+1; n2 x=1; n1 x+2 y+2; n2 x=2 y=2', 'lost-write'],
    ['a dirty read', 'n1 x+1 y+1 fail | n2 x=1; n1 y+2; n2 x= y=2', 'G1a'],
    ['a whole refused transaction', 'n1 x+1 y+1 fail; n2 x=1 y=1', 'refused-write-applied'],
    ['a lost update', 'n1 y= x+1 y+1 | n2 y= y+2; n1 x=1 y=2; n2 x=1 y=2', 'lost-update'],
  ])('is not given to %s', async (_, script, expected) => {
    const found = await findings(historyOf(script));
    expect(found).toContain(expected);
    expect(found.join()).not.toContain('partial-commit');
  });

  it('is ambiguous if the other part was not read after the loss', async () => {
    expect(await findings(historyOf('n1 x+1 y+1; n2 x=1; n1 y+2; n2 y=2'))).toEqual([
      'lost-write-or-partial-commit',
    ]);
  });

  it('is separate from a stale read of the part that stays', async () => {
    const history = historyOf('n1 x+1 y+1; n2 x=; n1 y+2; n2 x=1 y=2');
    expect(await findings(history)).toEqual(['partial-commit', 'stale-read']);
  });

  it.each(['snapshot-isolation', 'serializable'])(
    'is separate from read skew in %s',
    async (model) => {
      const skew = 'n3 a+1 b+1 | n2 a=1 b=; n2 a=1 b=1';
      const history = historyOf(`n1 x+1 y+1; n1 y+2; n2 y=2; n2 x=1; ${skew}`);
      expect(await findings(history, { consistency: [model] })).toEqual([
        'partial-commit',
        'G-single-item',
      ]);
    },
  );
});

describe('the verdict on a partial commit that no dependency cycle shows', () => {
  it.each(ATOMIC_MODELS)('is invalid under %s', async (model) => {
    for (const outcome of ['', ' info']) {
      const history = historyOf(`n1 x+1 y+1${outcome}; n2 x=1; n3 y+2; n4 y=2; n5 x=1`);
      expect(await findings(history, { consistency: [model] })).toEqual(['partial-commit']);
    }
  });

  it.each([
    ['invalid', 'a final read lacks the part', 'n1 x+1 y+1; n2 x=1; n3 y= final'],
    ['a warning', 'the last three reads lack it', 'n1 x+1 y+1; n2 x=1; n3 y=; n3 y=; n3 y='],
    ['a warning', 'a read after all writes lacks it', 'n1 x+1 y+1; n2 x=1; n2 z+1; n3 y='],
    [
      'a warning',
      'later writes were read before',
      'n1 x+1 y+1; n2 z+1; n2 z=1; n2 z+2; n3 y=; n3 x=1',
    ],
    [
      'a warning',
      'its list continues before the end',
      'n1 x+1 y+1 info; n2 x=1; n3 y+2; n4 y=2; n5 z+1',
    ],
    ['valid', 'one read lacks it', 'n1 x+1 y+1; n2 x=1 y='],
    ['valid', 'all of it may have appeared later', 'n1 x+1 y+1; n3 y=; n3 y=; n3 y=; n2 x=1'],
    ['valid', 'another node has it', 'n1 x+1 y+1; n2 x=1 y=1; n3 y=; n3 y=; n3 y='],
    ['valid', 'the other append was concurrent', 'n1 x+1 y+1 | n2 y+2; n3 x=1 y=2'],
    ['valid', 'its key is not read again', 'n3 y=; n1 x+1 y+1; n2 y+2; n3 x=1'],
  ])('is %s under read-committed if %s', async (expected, _, script) => {
    const { verdict, statistics } = await check(historyOf(script), 'read-committed');
    expect(verdict === 'valid' && statistics.warnings ? 'a warning' : verdict).toBe(expected);
  });

  it.each(['read-uncommitted', 'monotonic-reads'])('is valid under %s', async (model) => {
    const history = historyOf('n1 x+1 y+1; n3 y+2; n4 y=2; n5 x=1');
    expect((await check(history, model)).verdict).toBe('valid');
  });

  it('is valid without invocations, whose order says nothing about time', async () => {
    const history = historyOf('n1 x+1 y+1; n3 y+2; n4 y=2; n5 x=1');
    const completions = history.filter(({ type }) => type !== 'invoke');
    expect((await check(completions, 'serializable')).verdict).toBe('valid');
  });
});

describe.each(['read-committed', 'snapshot-isolation', 'strict-serializable'])(
  'generated histories under %s',
  (model) => {
    const options = { consistency: [model] };
    const seeds = Array.from({ length: scaled(40) }, (_, at) => at + 1);

    it.each(['ok', 'info', 'fail'] as const)(
      'have exactly the partial commits that the store made, with the outcome %s',
      async (outcome) => {
        let total = 0;
        for (const seed of seeds) {
          const bugs = { partial: outcome, fractures: seed % 2 === 0, losses: seed % 3 === 0 };
          const { history, partial } = shardedHistory(seed, bugs);
          const { occurrences, rest } = await classify(history, options);
          const found = occurrences
            .filter(({ hypotheses }) => hypotheses.includes('partial-commit'))
            .map(({ assumption, key }) => `${/#(\d+)/.exec(assumption)?.[1]} lacks ${key}`);
          const made = [...partial].map(([index, key]) => `${index} lacks ${key}`);
          expect(found.sort(), `seed ${seed}`).toEqual(made.sort());
          if (!bugs.fractures) expect(rest, `seed ${seed}`).toEqual([]);
          total += made.length;
        }
        expect(total).toBeGreaterThan(0);
      },
    );

    it('have none if reads are fractured, or transactions are lost as a whole', async () => {
      for (const seed of seeds) {
        const { history } = shardedHistory(seed, { fractures: true, losses: seed % 2 === 0 });
        expect((await findings(history, options)).join()).not.toContain('partial-commit');
        expect((await check(history, model)).statistics.warnings).toBeUndefined();
      }
    });
  },
);
