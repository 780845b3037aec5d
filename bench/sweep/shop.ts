// The time of the shop's sweep at the level `core` in Docker, with this checkout and with another built
// one. Exits with 1 if this one takes more than 1.2 times as long.
//
//   npm run build && npx tsx bench/sweep/shop.ts CHECKOUT

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { findEngine } from '../../src/runtime/docker/engine/engine.ts';
import { copyShop } from '../../test/docker/support/shop.ts';
import { root } from '../../test/support/imports.ts';
import { wordsOf } from '../support/words.ts';

const RATIO_MAX = 1.2;

async function sweepSeconds(checkout: string, cwd: string): Promise<number> {
  const words = [join(checkout, 'bin/ordeal.mjs'), 'sweep', '--level', 'core', '--seed', '1'];
  const { stdout, durationMs } = await execa(process.execPath, words, { cwd });
  console.log(`${checkout}: ${stdout.split('\n', 2).join(';')}`);
  return durationMs / 1_000;
}

const other = resolve(wordsOf('CHECKOUT')[0] as string);
const search = await findEngine();
if (!search.found) throw new Error(search.reason);
const folder = mkdtempSync(join(tmpdir(), 'shop-'));
try {
  await copyShop(search.engine, folder);
  const [own, others] = [await sweepSeconds(root, folder), await sweepSeconds(other, folder)];
  console.log(`${own.toFixed(0)} s / ${others.toFixed(0)} s = ${(own / others).toFixed(2)}x`);
  if (own > RATIO_MAX * others) process.exitCode = 1;
} finally {
  rmSync(folder, { recursive: true });
}
