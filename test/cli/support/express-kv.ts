// Runs examples/express-kv.

import { join } from 'node:path';
import { expect } from 'vitest';
import { didNotPass, findSeed } from '../../support/find-seed.ts';
import { root } from '../../support/imports.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { startOrdeal } from './ordeal.ts';

export const EXAMPLE = join(root, 'examples/express-kv');
export const LONG_MS = 1_800_000;

export async function ordeal(out: string, line: string, expectedCode: number) {
  const words = [...line.split(' '), '--out', out, '--json'];
  const { exitCode, stdout, stderr } = await startOrdeal(words, {}, EXAMPLE);
  expect(exitCode, stdout + stderr).toBe(expectedCode);
  return JSON.parse(stdout);
}

export async function expectBugFound(bug: string, nemesis: string, first: number) {
  const out = temporaryFolder('express-kv');
  const run = `run --runtime sim --time-limit 6s --rate 20 --nemesis ${nemesis}`;
  await ordeal(out, `${run} --seed ${first}`, 0);
  const withBug = (seed: number) =>
    startOrdeal(
      [...`${run} --seed ${seed} --option bug=${bug}`.split(' '), '--out', out],
      {},
      EXAMPLE,
    );
  expect((await findSeed(withBug, didNotPass, first)).exitCode).toBe(1);
  expect((await ordeal(out, 'replay latest', 0)).comparison.same).toBe(true);
  const { signature, after } = await ordeal(out, 'shrink latest', 1);
  expect(signature).toBe('linearizable/nonlinearizable');
  expect(after.faults).toBeLessThanOrEqual(3);
  expect(after.operations).toBeLessThanOrEqual(12);
}
