// Kills runs at random moments, as `kill -9` does, while they build images, start, work and stop;
// then `ordeal clean` must leave nothing of them, and touch nothing of anybody else. Every killed
// run must be listed by `ordeal runs`.
//
//   npm run build && npx tsx bench/damage/kills.ts [--count 200] [--seed 1]
//
// Exit code 1 where anything was left, lost, or hurt.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { hostMonotonicMs } from '../../src/base/clock.ts';
import { createRandom } from '../../src/base/random.ts';
import { processesNaming } from '../../test/cli/support/processes.ts';
import { inPlace, type Place, pause } from './place.ts';

const { values } = parseArgs({
  options: { count: { type: 'string', default: '200' }, seed: { type: 'string', default: '1' } },
});
const count = Number(values.count);
const random = createRandom(Number(values.seed)).fork('kills');
/** So many killed runs lie about at once. */
const KILLS_PER_CLEANING = 8;

type Kind = 'process' | 'docker' | 'docker, building its image';
/** As often as each comes in a row of eight. */
const kinds: readonly Kind[] = [
  ...['process', 'docker', 'process', 'docker'],
  ...['process', 'docker', 'process', 'docker, building its image'],
] as Kind[];

const problems: string[] = [];
await inPlace(async (place) => {
  const durations = await measure(place);
  const foreign = await startForeign(place);
  const killed: Record<string, number> = {};
  for (let kill = 0; kill < count; kill++) {
    const kind = kinds[kill % kinds.length] as Kind;
    if (kind.endsWith('image')) await removeImages(place);
    const what = await killOne(place, kind, random.int(durations[kind]));
    killed[what] = (killed[what] ?? 0) + 1;
    if (kill % KILLS_PER_CLEANING !== KILLS_PER_CLEANING - 1 && kill !== count - 1) continue;
    await cleanUp(place, foreign);
    process.stdout.write(`${kill + 1} kills, ${problems.length} problems\n`);
  }
  for (const [what, number] of Object.entries(killed)) process.stdout.write(`${number} ${what}\n`);
});
for (const problem of problems) process.stdout.write(`${problem}\n`);
process.exitCode = problems.length === 0 ? 0 : 1;

function wordsOf({ folder }: Place, kind: Kind): readonly string[] {
  const runtime = kind === 'process' ? 'process' : 'docker';
  const short = ['--nodes', '3', '--time-limit', '2s', '--nemesis', 'partition,kill,pause,clock'];
  return ['run', 'raft-kv', '--runtime', runtime, '--out', join(folder, 'runs'), ...short];
}

/** How long a run takes that nobody kills; the first builds the image. */
async function measure(place: Place): Promise<Record<Kind, number>> {
  const durations = {} as Record<Kind, number>;
  for (const kind of ['docker, building its image', 'docker', 'process'] as const) {
    const began = hostMonotonicMs();
    const { exitCode, stderr } = await place.start(wordsOf(place, kind));
    if (exitCode !== 0 && exitCode !== 2) problems.push(`nobody killed it: ${stderr}`);
    durations[kind] = Math.round(hostMonotonicMs() - began);
    process.stdout.write(`${kind}: ${durations[kind]} ms\n`);
  }
  return durations;
}

interface Foreign {
  readonly container: string;
  readonly network: string;
}

/** What somebody else has in the same engine, of our image. */
async function startForeign({ engine }: Place): Promise<Foreign> {
  const [image = ''] = await imagesOf(engine, 'ordeal-node');
  // Under another name too, so that ours can be taken away and is built anew.
  await engine.docker('tag', image, 'somebody:1');
  const words = ['node', '-e', 'setInterval(() => {}, 1e6)'];
  return {
    container: await engine.docker('run', '-d', '--name', 'mine', 'somebody:1', ...words),
    network: await engine.docker('network', 'create', 'mine'),
  };
}

async function imagesOf(engine: Place['engine'], name: string): Promise<readonly string[]> {
  const listed = await engine.docker('images', name, '--format', '{{.Repository}}:{{.Tag}}');
  return listed.split('\n').filter((line) => line !== '');
}

async function removeImages({ engine }: Place): Promise<void> {
  for (const name of ['ordeal-node', 'ordeal-base']) {
    // Containers of killed runs may still use it: those go first.
    for (const image of await imagesOf(engine, name)) await engine.docker('rmi', '-f', image);
  }
}

/** Counts from when the run has its folder. Returns where it was when it was killed. */
async function killOne(place: Place, kind: Kind, afterMs: number): Promise<string> {
  const before = storedIn(place);
  const running = place.start(wordsOf(place, kind));
  let hasEnded = false;
  void running.then(() => {
    hasEnded = true;
  });
  // Before that nobody can know of it.
  while (!hasEnded && storedIn(place).length === before.length) await pause(1);
  await Promise.race([running, pause(afterMs)]);
  const wasOver = hasEnded;
  running.kill('SIGKILL');
  const { stderr } = await running;
  const made = storedIn(place).filter((name) => !before.includes(name));
  const phase = [...stderr.matchAll(/^(start|main|heal|final|stop|check) /gm)].at(-1)?.[1];
  if (made.length !== 1) {
    problems.push(`${kind}, after ${afterMs} ms: ${made.length} folders\n${stderr}`);
  }
  if (wasOver) return `${kind}: it was over`;
  return `${kind}: ${phase ?? 'preparing'}`;
}

/** The folders of all runs. */
function storedIn({ folder }: Place): readonly string[] {
  const system = join(folder, 'runs/raft-kv');
  return existsSync(system) ? readdirSync(system) : [];
}

/** Whatever was killed is gone after this, and is listed. */
async function cleanUp(place: Place, foreign: Foreign): Promise<void> {
  const { engine, folder, start } = place;
  const cleaned = await start(['clean']);
  if (cleaned.exitCode !== 0) problems.push(`clean: ${cleaned.stdout}${cleaned.stderr}`);
  const containers = await engine.docker(
    'ps',
    '-a',
    '--no-trunc',
    '--format',
    '{{.ID}} {{.Names}}',
  );
  if (containers !== `${foreign.container} mine`) problems.push(`containers: ${containers}`);
  const state = await engine.docker(
    'inspect',
    '-f',
    '{{.State.Running}} {{.RestartCount}}',
    'mine',
  );
  if (state !== 'true 0') problems.push(`the foreign container: ${state}`);
  const networks = await engine.docker('network', 'ls', '--format', '{{.Name}}');
  if (networks.split('\n').sort().join(' ') !== 'bridge host mine none') {
    problems.push(`networks: ${networks}`);
  }
  const volumes = await engine.docker('volume', 'ls', '-q');
  if (volumes !== '') problems.push(`volumes: ${volumes}`);
  const processes = processesNaming(folder, undefined);
  if (processes.length > 0) problems.push(`processes: ${processes.join(', ')}`);
  const { stdout } = await start(['runs', '--out', join(folder, 'runs'), '--json']);
  const { runs } = JSON.parse(stdout) as { runs: { directory: string; verdict: string }[] };
  const listed = new Set(runs.map(({ directory }) => directory.split('/').at(-1)));
  for (const name of storedIn(place).filter((each) => !listed.has(each))) {
    problems.push(`not listed: ${name}`);
  }
  for (const { directory, verdict } of runs) {
    if (verdict === 'damaged') problems.push(`damaged: ${directory}`);
  }
}
