// Compares the CPU time per operation of a live run with that of a bare loop. Linux only.
//
//   npm run build && npx tsx bench/harness/cost.ts [--runtime docker,process] [--seconds 12]
//     [--system redis,mapping,action] [--appendfsync always] [--ordeal OTHER/bin/ordeal.mjs] [--json FILE]
//
// `redis` is compared with ioredis. `mapping` and `action` (bench/http) are compared with node:http.
// Ordeal's cost is the difference between a long and a short run, from start to exit, so it includes
// the check and the report. It counts the command and its sandbox agents, but no server. The bare
// loop uses the server of a third, idle run, so both sides have the same server and network path.

import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { type Figure, report } from '../support/measure.ts';
import { cpuSeconds } from '../support/processor-time.ts';

interface Usage {
  readonly seconds: number;
  readonly operations: number;
}

interface Setup {
  readonly system: string;
  readonly runtime: string;
}

interface StartedRun {
  readonly pid: number;
  readonly directory: string;
  readonly ended: Promise<{ readonly failed: boolean; readonly stdout: string }>;
}

const LOAD = { concurrency: 10, keys: 5, operationsPerKey: 200 };
const SAMPLE_MS = 20;

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
const { values: flags } = parseArgs({
  options: {
    runtime: { type: 'string', default: 'docker,process' },
    system: { type: 'string', default: 'redis,mapping,action' },
    seconds: { type: 'string', default: '12' },
    appendfsync: { type: 'string', default: 'always' },
    ordeal: { type: 'string', default: pathOf('../../bin/ordeal.mjs') },
    json: { type: 'string' },
  },
});
const folder = mkdtempSync(join(tmpdir(), 'ordeal-cost-'));

/** Resolves when the main phase begins. */
async function startRun(
  { system, runtime }: Setup,
  rate: string,
  seconds: number,
): Promise<StartedRun> {
  const out = mkdtempSync(join(folder, 'runs-'));
  const words = [
    `run ${system} --nemesis none --seed 1 --runtime ${runtime}`,
    `--rate ${rate} --time-limit ${Math.round(seconds * 1_000)}ms --concurrency ${LOAD.concurrency}`,
    ...(system === 'action' ? [] : [`--keys ${LOAD.keys} --ops-per-key ${LOAD.operationsPerKey}`]),
    ...(system === 'redis'
      ? [`--nodes 1 --workload set --option appendfsync=${flags.appendfsync}`]
      : []),
  ].flatMap((line) => line.split(' '));
  const child = execa(process.execPath, [resolve(flags.ordeal), ...words, '--out', out], {
    cwd: pathOf('../http'),
    reject: false,
  });
  for await (const line of createInterface(child.stderr)) {
    if (!line.startsWith('main ')) continue;
    const [name = ''] = readdirSync(join(out, system));
    return { pid: child.pid as number, directory: join(out, system, name), ended: child };
  }
  throw new Error(`the run did not start: ${(await child).stderr}`);
}

/** The command, its descendants and the processes in its containers, without the server. */
async function processesOf({ pid }: StartedRun, runtime: string): Promise<readonly number[]> {
  const lines = execa({ lines: true });
  const family = new Set([pid]);
  if (runtime === 'docker') {
    const ids = await lines`docker ps --quiet --filter label=dev.ordeal.pid=${pid}`;
    const roots = await lines`docker inspect --format {{.State.Pid}} ${ids.stdout}`;
    for (const root of roots.stdout) family.add(Number(root));
  }
  const table = (await lines`ps -e -o pid=,ppid=,args=`).stdout.map((row) => {
    const [id, parent, ...words] = row.trim().split(/\s+/);
    return { id: Number(id), parent: Number(parent), program: words.slice(0, 2).join(' ') };
  });
  for (const member of family) {
    for (const { id, parent } of table) if (parent === member) family.add(id);
  }
  return table
    .filter(({ id, program }) => family.has(id) && !/redis-server|server\.mjs/.test(program))
    .map(({ id }) => id);
}

async function measureOrdeal(setup: Setup, seconds: number): Promise<Usage> {
  const run = await startRun(setup, 'unlimited', seconds);
  const used = new Map((await processesOf(run, setup.runtime)).map((pid) => [pid, 0]));
  if (used.size < 2) throw new Error('the sandbox agent was not found');
  while (cpuSeconds(run.pid) !== null) {
    for (const [pid, last] of used) used.set(pid, cpuSeconds(pid) ?? last);
    await sleep(SAMPLE_MS);
  }
  const { failed, stdout } = await run.ended;
  if (failed) throw new Error(`the run was not valid: ${stdout}`);
  const results = JSON.parse(readFileSync(join(run.directory, 'results.json'), 'utf8'));
  return {
    seconds: [...used.values()].reduce((sum, each) => sum + each),
    operations: results.operations.invoked,
  };
}

async function measureBareClient(setup: Setup, seconds: number): Promise<Usage> {
  const run = await startRun(setup, '0', seconds + 600);
  try {
    const { facts } = JSON.parse(readFileSync(join(run.directory, 'test.json'), 'utf8'));
    const host: unknown = facts.nodes.n1.address;
    if (typeof host !== 'string') throw new Error('the run did not store the address of its node');
    const settings = JSON.stringify({ ...LOAD, ...setup, host, seconds });
    const { stdout } = await execa(process.execPath, [pathOf('bare-client.mjs'), settings]);
    return JSON.parse(stdout) as Usage;
  } finally {
    process.kill(run.pid, 'SIGINT');
    await run.ended;
  }
}

async function compare(setup: Setup, seconds: number): Promise<readonly Figure[]> {
  const short = await measureOrdeal(setup, seconds / 4);
  const bare = await measureBareClient(setup, seconds / 3);
  const long = await measureOrdeal(setup, seconds);
  const ordealUs = ((long.seconds - short.seconds) / (long.operations - short.operations)) * 1e6;
  const bareUs = (bare.seconds / bare.operations) * 1e6;
  const figure = (name: string, unit: string, value: number): Figure => ({
    name: `${setup.system} on ${setup.runtime}: ${name}`,
    unit,
    values: [value],
  });
  return [
    figure('short run', 'ops', short.operations),
    figure('long run', 'ops', long.operations),
    figure('Ordeal, CPU per further operation', 'µs', ordealUs),
    figure('bare loop, CPU per operation', 'µs', bareUs),
    figure('ratio (target: at most 3)', '×', ordealUs / bareUs),
  ];
}

try {
  const figures: Figure[] = [];
  for (const runtime of flags.runtime.split(',')) {
    for (const system of flags.system.split(',')) {
      figures.push(...(await compare({ system, runtime }, Number(flags.seconds))));
    }
  }
  report('harness cost', figures, flags.json ?? null);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
