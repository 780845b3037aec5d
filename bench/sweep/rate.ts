// How many call faults a sweep injects per second in Docker where nothing restarts, and its heap
// after each of several sweeps in one process.
//
//   npm run build && node --expose-gc --import tsx bench/sweep/rate.ts [SWEEPS] [--no-mail]
//
// `--no-mail` removes the check that makes each trial wait for the shop's background job.

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sweep } from '../../src/library/ordeal.ts';
import { findEngine } from '../../src/runtime/docker/engine/engine.ts';
import { readSweep } from '../../src/sweep/stored/stored-sweep.ts';
import { copyShop } from '../../test/docker/support/shop.ts';

const search = await findEngine();
if (!search.found) throw new Error(search.reason);
const folder = mkdtempSync(join(tmpdir(), 'sweep-'));
await copyShop(search.engine, folder);
process.chdir(folder);
if (process.argv.includes('--no-mail')) {
  const config = readFileSync('ordeal.yaml', 'utf8');
  writeFileSync('ordeal.yaml', config.replace(/ +confirmed-by-mail:\n.*\n.*\n/, ''));
}

for (let seed = 1; seed <= (Number(process.argv[2]) || 3); seed++) {
  const settings = { seed, jobs: 1, only: ['in the action order'], timeLimitMs: 50_000 };
  const { directory } = await sweep({ system: 'shop', ...settings });
  const read = (run: string, file: string) =>
    JSON.parse(readFileSync(join(directory, run, file), 'utf8'));
  const runs = readSweep(directory)
    .runs.filter((run) => read(run.directory, 'test.json').spec.exploration?.group === 'calls')
    .map((run) => read(run.directory, 'results.json').faults)
    .filter((faults) => faults.length > 0);
  const faults = runs.flat().length;
  const seconds = runs.reduce((sum, all) => sum + all.at(-1).healedAt - all[0].injectedAt, 0) / 1e9;
  globalThis.gc?.();
  const heap = Math.round(process.memoryUsage().heapUsed / 2 ** 20);
  const rate = (faults / seconds).toFixed(1);
  console.log(`${faults} faults  ${rate} per second  heap ${heap} MiB`);
}
