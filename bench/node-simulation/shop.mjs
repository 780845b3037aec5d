// Runs examples/shop on a stepped PostgreSQL several times with one seed, and compares the histories.
// After `npm run build`: node bench/node-simulation/shop.mjs [RUNS]

import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execaNode } from 'execa';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const SHOP = join(ROOT, 'examples/shop');
const RUNS = Number(process.argv[2] ?? 10);
/** The check that each variant must violate. */
const VIOLATED = { 'double-charge': 'charged-once', 'lost-update': 'stock-adds-up', none: '' };
const RESETS = { links: 'clients', effect: { type: 'reset' }, percent: 30 };
const PLAN = JSON.stringify([
  { id: 'f1', kind: 'connection', at: 100, until: 800, params: RESETS },
]);
const WORDS = 'run --runtime sim --seed 1 --time-limit 1s --rate 40 --liveness none --json';

async function run(bug, out) {
  const { stdout, stderr, exitCode } = await execaNode(
    join(ROOT, 'bin/ordeal.mjs'),
    [...WORDS.split(' '), '--plan', PLAN, '--out', out],
    { cwd: SHOP, env: { SHOP_BUG: bug }, reject: false },
  );
  if (exitCode !== 0 && exitCode !== 1) throw new Error(`${bug}: ${stdout}${stderr}`);
  const { results, directory } = JSON.parse(stdout);
  const history = readFileSync(resolve(SHOP, directory, 'history.jsonl'), 'utf8');
  const events = history
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  return {
    violated: Object.keys(results.checkers)
      .filter((name) => results.checkers[name].verdict === 'invalid')
      .join(),
    orders: events.filter(({ type, f }) => type === 'ok' && f === 'order').length,
    hash: createHash('sha256').update(history).digest('hex').slice(0, 12),
  };
}

async function measure(bug, out) {
  const hashes = new Set();
  for (let count = 1; count <= (bug === 'none' ? 1 : RUNS); count++) {
    const { violated, orders, hash } = await run(bug, out);
    console.log(`${bug} ${count}: ${violated || 'valid'}, ${orders} successful orders, ${hash}`);
    if (hashes.add(hash).size > 1 || orders === 0 || violated !== VIOLATED[bug])
      process.exitCode = 1;
  }
}

const out = mkdtempSync(join(tmpdir(), 'shop-bench-'));
process.on('exit', () => rmSync(out, { recursive: true, force: true }));
await Promise.all(Object.keys(VIOLATED).map((bug) => measure(bug, join(out, bug))));
