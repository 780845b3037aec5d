// examples/express-kv in the simulator: determinism, both bugs, and no false positive.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import { expect, it, onTestFinished } from 'vitest';
import { didNotPass, findSeed } from '../support/find-seed.ts';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest, tier } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';

const EXAMPLE = join(root, 'examples/express-kv');
const LONG_MS = 1_800_000;
const out = temporaryFolder('express-kv');

const PLAN = JSON.stringify([
  { id: 'f1', kind: 'kill', at: 300, until: 600, targets: { select: 'nodes', nodes: ['n1'] } },
  { id: 'f2', kind: 'pause', at: 900, until: 1_400, targets: { select: 'nodes', nodes: ['n2'] } },
]);

async function ordeal(line: string, expectedCode: number) {
  const words = [...line.split(' '), '--out', out, '--json'];
  const { exitCode, stdout, stderr } = await startOrdeal(words, {}, EXAMPLE);
  expect(exitCode, stdout + stderr).toBe(expectedCode);
  return JSON.parse(stdout);
}

it('gives one hash for one seed, with and without CPU load', { timeout: LONG_MS }, async () => {
  const runs = tier === 'nightly' ? 4 : 2;
  const hashes = new Set<string>();
  for (let run = 0; run < runs; run++) {
    if (run === runs / 2) {
      const load = new Worker('for (;;);', { eval: true });
      onTestFinished(async () => void (await load.terminate()));
    }
    const { results, directory } = await ordeal(
      `run --runtime sim --seed 1 --time-limit 1500ms --rate 15 --liveness none --plan ${PLAN}`,
      0,
    );
    expect(results.operations.ok).toBeGreaterThan(10);
    const hash = createHash('sha256');
    for (const file of ['history.jsonl', 'faults.jsonl', 'nodes/n1.log']) {
      hash.update(readFileSync(resolve(EXAMPLE, directory, file)));
    }
    hashes.add(hash.digest('hex'));
  }
  expect(hashes.size).toBe(1);
});

nightlyTest.each([
  ['no-fsync', 'power', 1],
  ['sloppy-quorum', 'partition', 3],
])('finds, replays and shrinks %s', { timeout: LONG_MS }, async (bug, nemesis, first) => {
  const run = `run --runtime sim --time-limit 6s --rate 20 --nemesis ${nemesis}`;
  await ordeal(`${run} --seed ${first}`, 0);
  const withBug = (seed: number) =>
    startOrdeal(
      [...`${run} --seed ${seed} --option bug=${bug}`.split(' '), '--out', out],
      {},
      EXAMPLE,
    );
  expect((await findSeed(withBug, didNotPass, first)).exitCode).toBe(1);
  expect((await ordeal('replay latest', 0)).comparison.same).toBe(true);
  const { signature, after } = await ordeal('shrink latest', 1);
  expect(signature).toBe('linearizable/nonlinearizable');
  expect(after.faults).toBeLessThanOrEqual(3);
  expect(after.operations).toBeLessThanOrEqual(12);
});

nightlyTest('finds no violation in 10 seeds without a bug', { timeout: LONG_MS }, async () => {
  const faults = '--nodes 3 --nemesis power,partition,kill,pause';
  const line = `run --runtime sim --seed 3 --seeds 10 --time-limit 5s --rate 8 ${faults} --json`;
  const { stdout } = await startOrdeal([...line.split(' '), '--out', out], {}, EXAMPLE);
  const { seeds, groups } = JSON.parse(stdout);
  expect(seeds.filter(({ verdict }) => verdict === 'valid').length).toBeGreaterThan(6);
  // In a run this short, all faults can fall between two bursts of operations.
  for (const { name } of groups) {
    expect(name).toBe('unknown: no operation was in progress during any fault');
  }
});
