// How many times as fast as another checkout this one simulates five nodes, with invariants and
// without: `npx tsx bench/sim/against.ts TREE [ROUNDS]`. Both are in one process and take turns,
// run by run, since what else a machine does changes its speed by more than most commits do.

import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { packageRoot } from '../../src/base/package-root.ts';
import { report } from '../support/measure.ts';
import { wholeNumber, wordsOf } from '../support/words.ts';

type Built = typeof import('./timed-run.ts');

const SEEDS = [1, 2, 3, 4, 5];
/** In these the engine compiles what is hot. */
const WARMING_ROUNDS = 2;

const [tree = '', rounds = '6'] = wordsOf('TREE [ROUNDS]');
const [other, on, off] = [
  await builtIn(tree),
  await builtIn(packageRoot()),
  await builtIn(packageRoot()),
];
const ratios = { on: [] as number[], off: [] as number[] };
for (let round = -WARMING_ROUNDS; round < wholeNumber(rounds); round++) {
  for (const seed of SEEDS) {
    const before = await speedOf(other, seed, true);
    const now = { on: await speedOf(on, seed, true), off: await speedOf(off, seed, false) };
    if (round < 0) continue;
    ratios.on.push(now.on / before);
    ratios.off.push(now.off / before);
  }
}
report(
  'simulation, raft-kv, five nodes, 60 s each',
  [
    { name: 'times as fast, with invariants', unit: '×', values: ratios.on },
    { name: 'times as fast, without', unit: '×', values: ratios.off },
  ],
  null,
);

async function speedOf({ timedRun }: Built, seed: number, invariants: boolean): Promise<number> {
  const timed = await timedRun({ nodes: 5, seed, timeLimitMs: 60_000, invariants });
  return timed.simulatedSeconds / timed.cpuSeconds;
}

/** Each has code of its own, and the engine learns nothing from one about another. */
async function builtIn(checkout: string): Promise<Built> {
  const root = resolve(checkout);
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-against-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  copyFileSync(join(root, 'package.json'), join(folder, 'package.json'));
  const contents = readFileSync(new URL('./timed-run.ts', import.meta.url), 'utf8');
  const outfile = join(folder, 'dist/timed-run.mjs');
  await build({
    stdin: { contents, loader: 'ts', resolveDir: join(root, 'bench/sim') },
    nodePaths: [join(packageRoot(), 'node_modules')],
    ...{ bundle: true, platform: 'node', format: 'esm', external: ['jiti'], outfile },
    banner: {
      js: "const require = process.getBuiltinModule('module').createRequire(import.meta.url);",
    },
  });
  const built: Built = await import(pathToFileURL(outfile).href);
  built.holdHostGuard();
  return built;
}
