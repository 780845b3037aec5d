// The unchanged examples/shop on a stepped PostgreSQL, with the commands of its README.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { otherNodeBinaries } from '../support/node-binaries.ts';
import { commandsOf } from '../support/page-commands.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';

const [withBug, withoutBug] = commandsOf('examples/shop/README.md');
const out = temporaryFolder('shop');

async function run({ words, env, exitCode }, node = process.execPath) {
  const finished = await startOrdeal(
    [...words, '--out', out],
    env,
    join(root, 'examples/shop'),
    node,
  );
  expect(finished.exitCode, finished.stdout + finished.stderr).toBe(exitCode);
  expect(Number(/operations: (\d+) ok/.exec(finished.stdout)?.[1])).toBeGreaterThan(50);
  return finished.stdout + finished.stderr;
}

const all = [process.execPath, ...otherNodeBinaries];

it.each(all)('finds the lost update, and replays it, on %s', async (node) => {
  const output = await run(withBug, node);
  expect(output).toMatch(/violated check: stock-adds-up/);
  expect(output).not.toMatch(/determinis|Warning/);
});

nightlyTest.each(all)('finds nothing without a bug, on %s', async (node) => {
  expect(await run(withoutBug, node)).toMatch(/stock-adds-up valid/);
});
