// The CPU time and memory that simulating examples/express-kv takes. Needs Linux and a build.
//
//   npx tsx bench/node-simulation/speed.ts [throughput] [idle] [restarts]

import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { assert } from '../../src/base/errors.ts';
import { packageRoot } from '../../src/base/package-root.ts';
import { programNode, simulateServers } from '../../test/support/simulated-servers.ts';
import { type Figure, report } from '../support/measure.ts';
import { cpuSeconds } from '../support/processor-time.ts';

const EXAMPLE = join(packageRoot(), 'examples/express-kv');
const RESTARTS = 100;
const RESTARTS_PER_ROW = 20;
const IDLE_SECONDS = 300;

const PARTS: Readonly<Record<string, () => Promise<Figure[]>>> = { throughput, idle, restarts };

for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PARTS)) {
  const part = PARTS[name];
  if (part === undefined) throw new Error(`expected one of ${Object.keys(PARTS)}, got ${name}`);
  report(name, await part(), null);
}

async function throughput(): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const runtime of ['sim', 'process']) {
    const { ok, cpu } = await run(runtime, 50, 30);
    figures.push({
      name: `${runtime}: ${ok} successful operations`,
      unit: 'op/CPU s',
      values: [ok / cpu],
    });
  }
  return figures;
}

async function idle(): Promise<Figure[]> {
  const { ok, cpu } = await run('sim', 1, IDLE_SECONDS);
  const name = `${IDLE_SECONDS} s with ${ok} successful operations`;
  return [{ name, unit: 's/CPU s', values: [IDLE_SECONDS / cpu] }];
}

async function restarts(): Promise<Figure[]> {
  const figures: Figure[] = [];
  const n1 = programNode(join(EXAMPLE, 'server.js'), { DATA_DIR: '/data/db' });
  const { lines } = await simulateServers({ n1 }, async ({ cluster, sleep }) => {
    await sleep(1_000);
    const before = process.cpuUsage();
    const values: number[] = [];
    for (let count = 1; count <= RESTARTS; count++) {
      await cluster.processes.kill('n1');
      await cluster.processes.restart('n1');
      await sleep(1_000);
      if (values.push(process.memoryUsage.rss() / 2 ** 20) < RESTARTS_PER_ROW) continue;
      figures.push({
        name: `resident memory up to restart ${count}`,
        unit: 'MiB',
        values: values.splice(0),
      });
    }
    const { user, system } = process.cpuUsage(before);
    figures.push({
      name: 'one restart',
      unit: 'CPU ms',
      values: [(user + system) / 1e3 / RESTARTS],
    });
  });
  const starts = lines('n1').filter((line) => line.startsWith('listening'));
  assert(starts.length === RESTARTS + 1, 'every incarnation listens');
  return figures;
}

/** The CPU seconds are those of the whole command: start-up, nodes, clients and checkers. */
async function run(
  runtime: string,
  rate: number,
  seconds: number,
): Promise<{ ok: number; cpu: number }> {
  const out = mkdtempSync(join(tmpdir(), 'ordeal-speed-'));
  const words = `run express-kv --runtime ${runtime} --nemesis none --rate ${rate} --time-limit ${seconds}s --seed 1 --json`;
  const paths = ['--config', join(EXAMPLE, 'ordeal.yaml'), '--out', out];
  const running = promisify(execFile)(process.execPath, [
    join(packageRoot(), 'bin/ordeal.mjs'),
    ...words.split(' '),
    ...paths,
  ]);
  const used = new Map([[running.child.pid as number, 0]]);
  const sampler = setInterval(() => sampleDescendants(used), 200);
  try {
    const { results } = JSON.parse((await running).stdout);
    const cpu = [...used.values()].reduce((sum, each) => sum + each);
    return { ok: results.checkers.stats.statistics.overall.ok, cpu };
  } finally {
    clearInterval(sampler);
    rmSync(out, { recursive: true, force: true });
  }
}

function sampleDescendants(used: Map<number, number>): void {
  for (const pid of readdirSync('/proc').map(Number).filter(Number.isInteger)) {
    if (used.has(pid) || used.has(parentOf(pid)))
      used.set(pid, cpuSeconds(pid) ?? used.get(pid) ?? 0);
  }
}

function parentOf(pid: number): number {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return Number(stat.slice(stat.lastIndexOf(')')).split(' ')[2]);
  } catch {
    // The process has ended.
    return 0;
  }
}
