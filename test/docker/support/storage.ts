// A project with one small server for storage faults, and ways to crash its runs.

import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { findLeftovers } from '../../../src/runtime/docker/clean.ts';
import type { Engine } from '../../../src/runtime/docker/engine/engine.ts';
import { ensureNodeImage } from '../../../src/runtime/docker/images/node-image.ts';
import { findPayload } from '../../../src/runtime/docker/images/package-files.ts';
import { startOrdeal } from '../../cli/support/ordeal.ts';
import { processesNaming, stateOf } from '../../cli/support/processes.ts';

const SERVER = readFileSync(new URL('../fixtures/log-store.cjs', import.meta.url), 'utf8');

export async function createStoreProject(engine: Engine, folder: string) {
  const { tag } = await ensureNodeImage(engine, findPayload(), () => undefined);
  const config = `import { command, defineConfig, defineSystem, image } from 'ordeal';
const ask = async (url, signal) => (await fetch(url, { signal })).json();
export default defineConfig({ systems: [defineSystem({
  name: 'log-store',
  nodes: 1,
  node: ({ data }) => ({
    run: [{ ...image('${tag}'), program: 'node' }, command(process.execPath)],
    args: ['-e', ${JSON.stringify(SERVER)}, ${JSON.stringify(folder)}],
    env: { FOLDER: data('store'), MODE: process.env.MODE },
    ports: { client: 8080 },
  }),
  disks: { fsyncOnly: process.env.FSYNC_ONLY === 'yes' },
  workloads: ['set'],
  client: ({ url }) => ({ set: {
    add: async (set, element, { signal }) => void (await ask([url('client'), set, element].join('/'), signal)),
    read: (set, { signal }) => ask([url('client'), set].join('/'), signal),
  } }),
})] });`;
  writeFileSync(join(folder, 'ordeal.config.mjs'), config);
  const temporary = join(folder, 'tmp');
  mkdirSync(temporary);
  chmodSync(folder, 0o755);
  const ordeal = (words: readonly string[], MODE = 'synced') =>
    startOrdeal(words, { DOCKER_HOST: engine.address, TMPDIR: temporary, MODE }, folder);
  return { engine, folder, temporary, ordeal };
}

type Project = Awaited<ReturnType<typeof createStoreProject>>;

/** A slow disk, so that the server waits for the file system when the SIGKILL comes. */
const CRASH_PLAN = [
  { id: 'f1', kind: 'disk', at: 100, until: 59_000, params: { type: 'slow', syncDelayMs: 300 } },
  { id: 'f2', kind: 'power', at: 1_000, until: 1_500, params: { unsynced: 'torn' } },
].map((fault) => ({ ...fault, targets: { select: 'all' } }));

/** Kills `ordeal`, `disk` or `both`, some time after the first fault, and reports what is left. */
export async function crashRun(project: Project, runtime: string, victim: string, delayMs = 0) {
  const plan = JSON.stringify(CRASH_PLAN);
  const run = project.ordeal(['run', '--runtime', runtime, '--time-limit', '60s', '--plan', plan]);
  let progress = '';
  run.stderr.on('data', (chunk) => {
    progress += chunk;
  });
  await until(() => /fault +f1/.test(progress) || run.nodeChildProcess.exitCode !== null);
  const [server] = processesNaming(`\0${project.folder}\0`, run.pid);
  if (server === undefined) throw new Error(`the server is not running:\n${progress}`);
  const table = readFileSync(`/proc/${server}/mounts`, 'utf8');
  const [, label = '?', options] =
    /^(\S+) \S+(?:store|data\/disk) fuse\S* (\S+)/m.exec(table) ?? [];
  const [disk] = processesNaming(`disk.mjs\0${label}`, undefined);
  if (disk === undefined) throw new Error(`no file system in:\n${table}`);
  await setTimeout(delayMs);
  if (victim !== 'ordeal') process.kill(disk, 'SIGKILL');
  if (victim !== 'disk') run.kill('SIGKILL');
  const { exitCode, stdout } = await run;
  const isGone = (pid: number) => ['', 'Z'].includes(stateOf(pid));
  await until(() => isGone(disk));
  const mounts = () => readFileSync('/proc/mounts', 'utf8').split(label).length - 1;
  const mountsBeforeClean = mounts();
  const cleaned = victim === 'disk' ? 0 : (await project.ordeal(['clean'])).exitCode;
  const inEngine = await findLeftovers(project.engine);
  const left = [
    ...(cleaned === 0 ? [] : ['clean failed']),
    ...(mounts() === 0 ? [] : ['mounts']),
    ...[server, disk].filter((pid) => !isGone(pid)),
    ...processesNaming(project.folder, process.pid),
    ...readdirSync(project.temporary).filter((name) => name.startsWith('ordeal-node-')),
    ...inEngine.filter((one) => one.run?.includes('log-store')).map(({ name }) => name),
  ];
  return { exitCode, stdout, options, mountsBeforeClean, left };
}

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await setTimeout(20);
}
