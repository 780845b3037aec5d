// Last reads prove a lost write only if the history names their nodes, or marks them as final.

import { describe, expect, it } from 'vitest';
import type { Checker, Diagnosis } from '../../../../checkers/checker.ts';
import { counterChecker } from '../../../../checkers/counter.ts';
import { diagnoseResults } from '../../../../checkers/diagnosis/diagnose.ts';
import { listAppendChecker } from '../../../../checkers/elle/list-append.ts';
import { setFullChecker } from '../../../../checkers/set-full.ts';
import type { History } from '../../../../src/history/types.ts';
import { historyOf, LIMITS } from './lists/scripts.ts';
import { sequence } from './replicated-histories.ts';

async function diagnosesOf(
  checker: Checker,
  history: History,
): Promise<readonly Partial<Diagnosis>[]> {
  const { result } = await diagnoseResults(
    { result: await checker.check(history, LIMITS) },
    LIMITS,
  );
  const diagnoses = (result?.verdict === 'invalid' && result.diagnoses) || [];
  return diagnoses.map(({ id, formerIds }) => ({ id, ...(formerIds && { formerIds }) }));
}

function withoutNodes(history: History): History {
  return history.map(({ node: _, ...op }) => op);
}

describe.each([
  {
    name: 'a list',
    checker: listAppendChecker(),
    frozen: historyOf('n1 x+1; n1 x=; n1 x=; n1 x='),
    continued: historyOf('n1 x+1; n1 x=; n1 x=; n1 x+2; n1 x=2'),
  },
  {
    name: 'a set',
    checker: setFullChecker({ linearizable: true }),
    frozen: sequence(['add', 1], ['read', []], ['read', []]),
    continued: sequence(['add', 1], ['read', []], ['add', 2], ['read', [2]]),
  },
  {
    name: 'a counter',
    checker: counterChecker,
    frozen: sequence(['add', 2], ['add', 5], ['read', 2], ['read', 2]),
    continued: sequence(['add', 2], ['add', 5], ['read', 2], ['add', 1], ['read', 3]),
  },
])('the last reads of $name miss a write', ({ checker, frozen, continued }) => {
  it('they may be stale without nodes, and an entry for lost-write still applies', async () => {
    expect(await diagnosesOf(checker, withoutNodes(frozen))).toEqual([
      { id: 'lost-write-or-stale-read', formerIds: ['lost-write'] },
    ]);
  });

  it.each([
    ['they come from every node', frozen],
    [
      'they are final',
      withoutNodes(frozen).map((op, at) => (at < frozen.length - 2 ? op : { ...op, final: true })),
    ],
    ['a later write builds on the old state', withoutNodes(continued)],
  ])('it is lost if %s', async (_, history) => {
    expect(await diagnosesOf(checker, history)).toEqual([{ id: 'lost-write' }]);
  });
});
