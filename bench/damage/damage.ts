// Damages stored runs at random, one mistake at a time, and lets every command that reads runs look
// at them: none may end in a stack, and none may take longer than ten seconds.
//
//   npx tsx bench/damage/damage.ts [--count 2000] [--seed 1]
//
// Exit code 1 where a command crashed or hung; each is printed with its seed.

import { type ChildProcess, fork } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { createRealClock } from '../../src/base/clock.ts';
import { createRandom } from '../../src/base/random.ts';
import { readServeAssets } from '../../src/report/stored/write-report.ts';
import { serveRuns } from '../../src/serve/server.ts';
import { runCommand } from '../../test/support/command-line.ts';
import { damageRun } from '../../test/support/damage.ts';

/** Of processor time: others may be at work on this machine. */
const HANG_MS = 10_000;

const { values } = parseArgs({
  options: {
    count: { type: 'string', default: '2000' },
    seed: { type: 'string', default: '1' },
    runs: { type: 'string' },
  },
});
const first = Number(values.seed);
const end = first + Number(values.count);

/** What a child tells: that it begins with something, or what went wrong. */
type News =
  | { readonly kind: 'begin'; readonly seed: number; readonly what: string }
  | { readonly kind: 'bad'; readonly text: string }
  | { readonly kind: 'end'; readonly named: boolean };

if (values.runs === undefined) await lead();
else await damageAll(values.runs);

/** Watches over a child that does the work, and starts another where one hangs. */
async function lead(): Promise<void> {
  const runs = mkdtempSync(join(tmpdir(), 'ordeal-damage-'));
  try {
    await store(runs);
    const problems: string[] = [];
    let [next, named, done] = [first, 0, 0];
    while (next < end) {
      const child = fork(fileURLToPath(import.meta.url), [
        ...['--runs', runs, '--seed', String(next), '--count', String(end - next)],
      ]);
      next = await watch(child, next, (news) => {
        if (news.kind === 'bad') problems.push(news.text);
        if (news.kind !== 'end') return;
        if (news.named) named++;
        if (++done % 100 === 0) process.stderr.write(`${done} runs, ${problems.length} bad\n`);
      });
    }
    for (const problem of problems) process.stdout.write(`${problem}\n\n`);
    const summary = `${end - first} runs damaged, ${named} complained about, ${problems.length} crashes and hangs`;
    process.stdout.write(`${summary}\n`);
    process.exitCode = problems.length === 0 ? 0 : 1;
  } finally {
    rmSync(runs, { recursive: true, force: true });
  }
}

/** Short runs of several kinds: valid, invalid, with messages. */
async function store(runs: string): Promise<void> {
  const common = ['--runtime', 'sim', '--out', runs, '--time-limit'];
  await runCommand(['run', 'raft-kv', '--seed', '1', ...common, '2s', '--messages']);
  await runCommand(['run', 'raft-kv', '--bug', 'stale-read', '--seed', '3', ...common, '5s']);
  // With its plan, its operations and its world written out.
  await runCommand(['shrink', 'latest', '--attempts', '200', '--out', runs]);
  await runCommand(['run', 'lock-server', '--seed', '3', ...common, '2s']);
  await runCommand(['run', 'two-phase-commit', '--seed', '4', ...common, '2s']);
}

/** Resolves to the seed to go on with once the child is over or was ended. */
function watch(child: ChildProcess, from: number, tell: (news: News) => void): Promise<number> {
  return new Promise((resolve) => {
    let at = { seed: from, what: 'the start' };
    let since = 0;
    const timer = setInterval(() => {
      if (cpuMsOf(child.pid) - since < HANG_MS) return;
      tell({ kind: 'bad', text: `seed ${at.seed}: hangs at ${at.what}` });
      child.kill('SIGKILL');
    }, 500);
    child.on('message', (news: News) => {
      since = cpuMsOf(child.pid);
      if (news.kind === 'begin') at = news;
      tell(news);
    });
    child.on('exit', (code) => {
      clearInterval(timer);
      if (code === 0) return resolve(end);
      if (code !== null) tell({ kind: 'bad', text: `seed ${at.seed}: died at ${at.what}` });
      resolve(at.seed + 1);
    });
  });
}

/** Milliseconds that a process has worked up to now, by `/proc`; 0 where it is over. */
function cpuMsOf(pid: number | undefined): number {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
    return (Number(fields[11]) + Number(fields[12])) * 10;
  } catch {
    return 0;
  }
}

async function damageAll(runs: string): Promise<void> {
  const tell = (news: News): void => void process.send?.(news);
  const systems = readdirSync(runs).filter((name) => name !== 'latest');
  const originals = systems.flatMap((system) =>
    readdirSync(join(runs, system)).map((name) => join(system, name)),
  );
  for (let seed = first; seed < end; seed++) {
    const random = createRandom(seed);
    const out = mkdtempSync(join(tmpdir(), 'ordeal-damaged-'));
    const original = random.pick(originals);
    const [directory, other] = [join(out, original), join(out, 'other', 'run')];
    cpSync(join(runs, original), directory, { recursive: true });
    cpSync(join(runs, random.pick(originals)), other, { recursive: true });
    const what = damageRun(directory, random);
    let named = false;
    // Nothing else is read by those that run it again, which takes the longest.
    const isRepeated = /^(test|plan|results|history)\./.test(what);
    for (const words of commandsOn(directory, other, out, isRepeated)) {
      tell({ kind: 'begin', seed, what: `${words.join(' ')} (${what})` });
      const { failure, text } = await runCommand(words);
      if (failure?.code === 'bug') {
        tell({ kind: 'bad', text: `seed ${seed}: ${what}\n  ${words.join(' ')}\n  ${text}` });
      }
      named ||= failure?.code === 'input' || /^damaged {2}|could not be read/m.test(text);
    }
    tell({ kind: 'begin', seed, what: `serve (${what})` });
    for (const text of await served(out, original)) {
      tell({ kind: 'bad', text: `seed ${seed}: ${what}\n  serve\n  ${text}` });
    }
    tell({ kind: 'end', named });
    rmSync(out, { recursive: true, force: true });
  }
  process.exit(0);
}

function commandsOn(
  directory: string,
  other: string,
  out: string,
  isRepeated: boolean,
): readonly string[][] {
  const again = join(out, 'again');
  const repeating = [
    ['replay', directory, '--out', again],
    ['shrink', directory, '--attempts', '3', '--out', again],
  ];
  return [
    ['runs', '--out', out],
    ['runs', '--out', out, '--json'],
    ['explain', directory, '--quick'],
    ['report', directory],
    ['check', directory],
    ['compare', directory, other],
    ...(isRepeated ? repeating : []),
  ];
}

/** The pages of the web server that fail. */
async function served(out: string, run: string): Promise<readonly string[]> {
  const assets = readServeAssets();
  const server = await serveRuns({ out, port: 0, clock: createRealClock(), assets });
  const bad: string[] = [];
  for (const path of ['', `runs/${run}/`, `follow/${run}`, `compare?run=${run}&run=other/run`]) {
    const response = await fetch(`${server.url}${path}`);
    if (response.status >= 500) bad.push(`/${path} ${response.status}: ${await response.text()}`);
    else await response.body?.cancel();
  }
  await server.close();
  return bad;
}
