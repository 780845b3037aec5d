import { expect, it } from 'vitest';
import { diagnoseResults } from '../../../../checkers/diagnosis/diagnose.ts';
import { registerModelsChecker } from '../../../../checkers/elle/register-soundness.ts';
import type { Json } from '../../../../src/base/json.ts';
import type { History } from '../../../../src/history/types.ts';
import { findingsOfRun } from '../../../../src/run/findings.ts';
import { type Finding, idOf } from '../../../../src/verdict/outcome.ts';
import { historyOf, LIMITS } from './lists/scripts.ts';
import { shardedHistory } from './lists/sharded-store.ts';

/** Checks a history of lists as one of registers, each of which holds the last element. */
async function findingsOf(lists: History, model: string): Promise<readonly Finding[]> {
  const history = lists.map((op) => ({
    ...op,
    value: (op.value as [string, Json, Json][]).map(
      ([name, key, value]): Json =>
        name === 'r' ? [name, key, (value as Json[] | null)?.at(-1) ?? null] : ['w', key, value],
    ),
  }));
  const result = await registerModelsChecker({ consistency: [model] }).check(history, LIMITS);
  return findingsOfRun({ checkers: await diagnoseResults({ c: result }, LIMITS) });
}

const HALF = 'n1 x+1 y+1; n2 x+2 y+2';

it.each(['snapshot-isolation', 'strict-serializable'])(
  'names the transaction and the missing key under %s',
  async (model) => {
    const history = historyOf(`${HALF}; n3 z+1; n3 x=2 y=1`);
    expect(await findingsOf(history, model)).toMatchObject([
      {
        id: 'partial-commit',
        text: expect.stringContaining(
          'the transaction #2 (n2, 3.00 s) took effect only in part: #6 (n3, 7.00 s) read its write of 2 to key x, but its write of 2 to key y is missing from #6 (n3, 7.00 s) on',
        ),
      },
    ]);
  },
);

it.each([
  ['an indeterminate transaction', `${HALF} info; n3 x=2; n3 z+1; n3 x=2 y=1`, true],
  ['three last reads without the write', `${HALF}; n3 x=2 y=1; n3 x=2 y=1; n3 x=2 y=1`, true],
  ['a key that keeps its initial value', 'n1 x+1 y+1 y=1; n3 x=1 y= final', true],
  ['a fractured read that heals', `${HALF}; n3 x=2 y=1; n3 z+1; n3 x=2 y=2`, false],
  ['one fractured read at the end', `${HALF}; n3 x=2 y=1`, false],
  ['a key that is overwritten', `${HALF}; n3 x=2 y=1; n3 y+3; n3 x=2 y=3`, false],
  ['a lost transaction', `${HALF}; n3 x=2; n3 z+1; n3 x=1 y=1`, false],
])('decides whether %s is a partial commit', async (_, script, isPartial) => {
  const ids = (await findingsOf(historyOf(script), 'strict-serializable')).map(idOf);
  expect(ids).not.toEqual([]);
  if (isPartial) expect(ids).toEqual(['partial-commit']);
  else expect(ids).not.toContain('partial-commit');
});

it('leaves an unrelated read skew as a second finding', async () => {
  const history = historyOf(`${HALF}; n3 a+1 b+1 | n4 a=1 b=; n3 x=2 y=1; n4 a=1 b=1`);
  expect((await findingsOf(history, 'snapshot-isolation')).map(idOf)).toEqual([
    'partial-commit',
    'c/G-single-item',
  ]);
});

it('finds none in generated histories with fractured reads and lost transactions', async () => {
  const ids = new Set<string>();
  for (let seed = 1; seed <= 20; seed++) {
    const { history } = shardedHistory(seed, { fractures: true, losses: true });
    for (const finding of await findingsOf(history, 'strict-serializable')) ids.add(idOf(finding));
  }
  expect(ids.size).toBeGreaterThan(0);
  expect(ids).not.toContain('partial-commit');
});
