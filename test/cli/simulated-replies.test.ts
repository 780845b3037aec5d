// A store that acknowledges every transaction, but performs and returns only its first step.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import myRaft from '../../examples/my-raft/ordeal.config.ts';
import { rejudgeRun } from '../../src/check/rejudge.ts';
import { checkBudget } from '../../src/library/limits.ts';
import { run } from '../../src/library/ordeal.ts';
import { bundled } from '../../src/registry/registry.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

function runStore(selectSteps) {
  const values = new Map();
  const txn = (steps) =>
    selectSteps(steps).map(([f, key, value]) => {
      if (f === 'w') values.set(key, value);
      return [f, key, values.get(key) ?? null];
    });
  const client = () => ({ 'rw-register': { txn } });
  const system = { ...myRaft.systems[0], bugs: [], workloads: ['rw-register'], client };
  const out = temporaryFolder('replies');
  return run({ system, runtime: 'sim', rate: 50, seed: 1, nemesis: [], timeLimitMs: 1_000, out });
}

it('is unknown, also if the run is checked again', async () => {
  const { results, directory } = await runStore((steps) => steps.slice(0, 1));
  const doubts = [
    { code: 'client-misspoke', text: expect.stringContaining('another number of steps') },
  ];
  const recheck = async () =>
    (await rejudgeRun(directory, bundled, checkBudget(), { warn: expect.unreachable })).results;
  expect(results).toMatchObject({ verdict: 'unknown', doubts });
  expect(await recheck()).toMatchObject({ verdict: 'unknown', doubts });

  // Older releases stored such a run as valid.
  const file = join(directory, 'results.json');
  const stored = JSON.parse(readFileSync(file, 'utf8'));
  writeFileSync(file, JSON.stringify({ ...stored, verdict: 'valid', doubts: [] }));
  expect(await recheck()).toMatchObject({ verdict: 'unknown', doubts });
});

it('is valid if all steps are performed, even by a client that empties its argument', async () => {
  expect((await runStore((steps) => steps.splice(0))).results.verdict).toBe('valid');
});
