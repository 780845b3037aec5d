// The unchanged examples/shop on a stepped PostgreSQL, with the commands of its README.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { commandsOf } from '../support/page-commands.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';

const [withBug, withoutBug] = commandsOf('examples/shop/README.md');
const out = temporaryFolder('shop');

async function run({ words, env, exitCode }) {
  const finished = await startOrdeal([...words, '--out', out], env, join(root, 'examples/shop'));
  expect(finished.exitCode, finished.stdout + finished.stderr).toBe(exitCode);
  expect(Number(/operations: (\d+) ok/.exec(finished.stdout)?.[1])).toBeGreaterThan(50);
  return finished.stdout + finished.stderr;
}

it('finds the lost update, and replays it', { timeout: 300_000 }, async () => {
  const output = await run(withBug);
  expect(output).toMatch(/violated check: stock-adds-up/);
  expect(output).not.toMatch(/determinis/);
});

nightlyTest('finds nothing without a bug', { timeout: 300_000 }, async () => {
  expect(await run(withoutBug)).toMatch(/stock-adds-up valid/);
});
