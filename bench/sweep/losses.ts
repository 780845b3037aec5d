// Whether accepted stale reads hide lost writes. For each seed, it runs the simulated gate of raft-kv with
// its stale-read bug accepted, and again with a bug that loses writes. Exits with 1 unless the first
// always passes and the second always fails.
//
//   npm run build && npx tsx bench/sweep/losses.ts [SEEDS] [BUG]

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { wholeNumber, wordsOf } from '../support/words.ts';

const BINARY = resolve(import.meta.dirname, '../../bin/ordeal.mjs');
const ACCEPTED = ['stale-read', 'lost-write-or-stale-read'];

const [seedsText = '50', lossBug = 'unsynced-log'] = wordsOf('[SEEDS] [BUG]');
const seeds = wholeNumber(seedsText);
const cwd = mkdtempSync(join(tmpdir(), 'losses-'));

/** The exit code, and the ids that no entry accepts. */
async function gate(bugs: string, seed: number): Promise<string> {
  const words = `sweep raft-kv --runtime sim --level scenarios --invariants off --bail --json --bug ${bugs} --seed ${seed}`;
  const options = { cwd, reject: false };
  const { stdout } = await execa(process.execPath, [BINARY, ...words.split(' ')], options);
  rmSync(join(cwd, 'runs'), { recursive: true, force: true });
  const { exitCode, gate } = JSON.parse(stdout);
  const findings: { id?: string; signature: string; isAccepted: boolean }[] = gate?.findings ?? [];
  const ids = findings.flatMap((each) => (each.isAccepted ? [] : (each.id ?? each.signature)));
  return [exitCode, ...ids].join(' ');
}

try {
  const known = ACCEPTED.map((signature) => ({ signature, reason: '-', expires: '2099-12-31' }));
  writeFileSync(join(cwd, 'ordeal.known.yaml'), JSON.stringify({ known }));
  const counts = { passed: 0, failed: 0, named: 0 };
  for (let seed = 1; seed <= seeds; seed++) {
    const [stale, lossy] = [
      await gate('stale-read', seed),
      await gate(`stale-read,${lossBug}`, seed),
    ];
    console.log(`seed ${seed}: ${stale} | ${lossy}`);
    if (stale === '0') counts.passed++;
    if (lossy.startsWith('1 ')) counts.failed++;
    if (lossy.split(' ').includes('lost-write')) counts.named++;
  }
  console.log(`stale reads alone: ${counts.passed} of ${seeds} passed`);
  console.log(
    `with ${lossBug}: ${counts.failed} of ${seeds} failed, ${counts.named} with lost-write`,
  );
  if (counts.passed < seeds || counts.failed < seeds) process.exitCode = 1;
} finally {
  rmSync(cwd, { recursive: true, force: true });
}
