// examples/express-kv is deterministic in the simulator.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { tier } from '../support/tiers.ts';
import { EXAMPLE, LONG_MS, ordeal } from './support/express-kv.ts';

const out = temporaryFolder('express-kv');

const PLAN = JSON.stringify([
  { id: 'f1', kind: 'kill', at: 300, until: 600, targets: { select: 'nodes', nodes: ['n1'] } },
  { id: 'f2', kind: 'pause', at: 900, until: 1_400, targets: { select: 'nodes', nodes: ['n2'] } },
]);

it('gives one hash for one seed, with and without CPU load', { timeout: LONG_MS }, async () => {
  const runs = tier === 'nightly' ? 4 : 2;
  const hashes = new Set<string>();
  for (let run = 0; run < runs; run++) {
    if (run === runs / 2) {
      const load = new Worker('for (;;);', { eval: true });
      onTestFinished(async () => void (await load.terminate()));
    }
    const { results, directory } = await ordeal(
      out,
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
