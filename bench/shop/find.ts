// How often a run of 30 s with the default faults finds each bug of examples/shop.
//
//   npx tsx bench/shop/find.ts [--runs 5] [--jobs 1] [BUG…]

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import pLimit from 'p-limit';
import { findEngine } from '../../src/runtime/docker/engine/engine.ts';
import { startOrdeal } from '../../test/cli/support/ordeal.ts';
import { copyShop } from '../../test/docker/support/shop.ts';

const { values, positionals } = parseArgs({
  options: { runs: { type: 'string', default: '5' }, jobs: { type: 'string', default: '1' } },
  allowPositionals: true,
});
const bugs =
  positionals.length > 0 ? positionals : ['double-charge', 'lost-update', 'lost-message', 'none'];

const search = await findEngine();
if (!search.found) throw new Error(search.reason);
const { engine } = search;
const folder = mkdtempSync(join(tmpdir(), 'shop-'));
await copyShop(engine, folder);
console.log(`runs are stored in ${folder}`);

async function runOnce(bug: string, seed: number): Promise<void> {
  const words = ['run', '--time-limit', '30s', '--seed', String(seed), '--json'];
  const environment = { DOCKER_HOST: engine.address, SHOP_BUG: bug };
  const { stdout } = await startOrdeal(words, environment, folder);
  const { verdict = 'error', results, error } = JSON.parse(stdout);
  const checks = Object.entries<{ verdict: string }>(results?.checkers ?? {});
  const broken = checks.filter(([, check]) => check.verdict === 'invalid').map(([name]) => name);
  const reasons = results?.doubts.map(({ text }: { text: string }) => text) ?? [error?.message];
  console.log([bug, `seed ${seed}`, verdict, ...broken, ...reasons].join('  '));
}

const limit = pLimit(Number(values.jobs));
const seeds = Array.from({ length: Number(values.runs) }, (_, index) => index + 1);
await Promise.all(bugs.flatMap((bug) => seeds.map((seed) => limit(() => runOnce(bug, seed)))));
