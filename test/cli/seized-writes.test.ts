// The write that clock faults need on Linux 7.1 and later, and hosts that refuse every write.

import { spawn } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ClockKeeper } from '../../src/runtime/sandbox/clock/clock-keeper.ts';
import { tryClockWrite } from '../../src/runtime/sandbox/clock/clock-trial.ts';
import {
  checkWritten,
  openWriter,
  tracerOf,
  type WriteCode,
  writeSeized,
} from '../../src/runtime/sandbox/clock/code-writes.ts';
import { WRITER_CODE } from '../../src/runtime/sandbox/clock/writer-program.ts';
import { buildTracer } from '../../src/runtime/sandbox/functions/build-tracer.ts';
import { statOf } from '../../src/runtime/sandbox/neighbours.ts';
import { assembleComments } from '../support/assembly.ts';
import { root } from '../support/imports.ts';
import { isRoot, isThere } from '../support/requirements.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { tracedNode } from '../unit/runtime/tracer/support/traced-node.ts';
import { ordeal } from './support/ordeal.ts';

const DAY_MS = 86_400_000;
const skewOf = (days: number) => ({ offsetMs: days * DAY_MS, ratePpm: 1e6, sinceMs: 0 });

/** Evaluates each line, and prints the result. */
const PROGRAM = `
import ctypes, os, signal, socket, sys, threading, time
listener = socket.create_server(("127.0.0.1", 0))
counts = {"sent": 0, "received": 0}
signal.signal(signal.SIGUSR1, lambda *_: counts.update(received=counts["received"] + 1))
def raise_signals(stop):
    while not stop.is_set():
        signal.raise_signal(signal.SIGUSR1)
        counts["sent"] += 1
def raise_signals_until_input():
    stop = threading.Event()
    threading.Thread(target=lambda: (sys.stdin.readline(), stop.set())).start()
    print(flush=True)
    raise_signals(stop)
    return counts["sent"] - counts["received"]
for line in sys.stdin:
    print(eval(line), flush=True)
`;

async function startServer(write: WriteCode = writeSeized) {
  const child = spawn('python3', ['-c', PROGRAM]);
  const pid = Number(child.pid);
  const pids = [pid];
  onTestFinished(() => {
    pids.pop();
    child.kill('SIGKILL');
  });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const ask = async (code: string): Promise<string> => {
    child.stdin.write(`${code}\n`);
    return (await lines.next()).value;
  };
  const daysAhead = async (): Promise<number> =>
    Math.abs(Math.round((Number(await ask('time.time()')) * 1e3 - Date.now()) / DAY_MS));
  await ask('0');
  return { child, pid, ask, daysAhead, clocks: new ClockKeeper(() => pids, write) };
}

const canTest =
  process.platform === 'linux' && isRoot('seized writes') && isThere('python3', 'seized writes');

describe.runIf(canTest)('a write as the tracer', () => {
  it.runIf(process.arch === 'x64')('has the bytes of its assembly source', async () => {
    const code = await assembleComments('writer-program.ts', 'x64', '.intel_syntax noprefix');
    expect(code).toEqual(WRITER_CODE.x64);
  });

  it('loses no signal, and leaves the server untraced', async () => {
    const { pid, ask, daysAhead, clocks } = await startServer();
    await ask('raise_signals_until_input()');
    for (let days = 1; days <= 100; days++) {
      expect(await clocks.set(skewOf(days))).toBeNull();
      expect(tracerOf(pid)).toBe(0);
    }
    expect(await ask(''), 'lost signals').toBe('0');
    expect(await daysAhead()).toBe(100);
  });

  it('leaves a paused server paused', async () => {
    const { child, pid, daysAhead, clocks } = await startServer();
    const isPaused = () => vi.waitUntil(() => statOf(pid)[0] === 'T', { timeout: 20_000 });
    child.kill('SIGSTOP');
    await isPaused();
    expect(await clocks.set(skewOf(1))).toBeNull();
    await isPaused();
    child.kill('SIGCONT');
    expect(await daysAhead()).toBe(1);
  });

  it('does not change the program that a process has become meanwhile', async () => {
    let isFirst = true;
    const server = await startServer(async (change) => {
      if (isFirst) await server.ask('os.execlp("sh", "sh", "-c", "echo; exec cat")');
      isFirst = false;
      await writeSeized(change);
    });
    expect(await server.clocks.set(skewOf(1))).toBeNull();
    expect(await server.ask('alive')).toBe('alive');
  });

  it('is refused for a server that a debugger traces', async () => {
    const [server, debuggerProcess] = [await startServer(), await startServer()];
    await debuggerProcess.ask(`ctypes.CDLL(None).ptrace(0x4206, ${server.pid}, 0, 0)`);
    expect(await server.clocks.set(skewOf(1))).toContain('run it without a debugger');
    expect(await server.daysAhead()).toBe(0);
  });

  it.runIf(process.arch === 'x64')('is made by the function tracer while that traces', async () => {
    if (!isThere('cc', 'the tracer')) return;
    const program = join(temporaryFolder('traced'), 'server');
    const cwd = join(root, 'test/unit/runtime/tracer/support');
    await execa('cc', ['-pthread', 'server.c', 'library.c', '-o', program], { cwd });
    const { keeper, pids, start } = tracedNode(await buildTracer());
    const { pid, send } = await start(program, 'listen');
    const clocks = new ClockKeeper(
      () => [...pids],
      (change) => keeper.writeCode(change),
    );
    await keeper.set({ type: 'observe' });
    await vi.waitUntil(() => tracerOf(pid) !== 0, { timeout: 20_000 });
    // Each write is read back, and refused if it is missing.
    expect(await clocks.set(skewOf(2))).toBeNull();
    await keeper.set(null);
    expect(await clocks.set(skewOf(0))).toBeNull();
    await send('deposit');
    expect(keeper.status().failure).toBeUndefined();
  });

  it('uses the first usable directory, and leaves no file there', () => {
    const folder = temporaryFolder('writer');
    expect(openWriter(['/proc', folder])).toBeGreaterThan(2);
    expect(readdirSync(folder)).toEqual([]);
    expect(() => openWriter(['/proc'])).toThrow('cannot start one (/proc: ENOENT)');
  });

  it('passes the trial, which fails if the bytes do not arrive', async () => {
    expect(await tryClockWrite(writeSeized)).toBeNull();
    expect(await tryClockWrite(async (change) => checkWritten(change))).toEqual({
      reason: expect.stringContaining('even for its tracer'),
      remedy: 'use the boot option proc_mem.force_override=ptrace',
    });
  });
});

describe.runIf(canTest && isThere('redis-server', 'refused clocks'))('a host that refuses', () => {
  const REASON = 'cannot set the clocks of servers: EACCES';
  const out = temporaryFolder('refused-clocks');
  const env = { NODE_OPTIONS: `--require ${join(root, 'test/support/without-memory-access.cjs')}` };
  const run = (words: string) =>
    ordeal([...`run redis --runtime process --nodes 1 ${words}`.split(' '), '--out', out], env);

  it('refuses --nemesis clock with the remedy', async () => {
    const { exitCode, stderr } = await run('--nemesis clock');
    expect(exitCode, stderr).toBe(254);
    expect(stderr).toContain(REASON);
    expect(stderr).toContain('CAP_SYS_PTRACE');
  });

  it('names the limit once in a run with the default nemeses', async () => {
    const { stdout, stderr } = await run('--time-limit 2s --seed 1 --json');
    const { warnings } = JSON.parse(stdout).results;
    expect(
      warnings.filter(({ subject }) => subject === 'clock'),
      stderr,
    ).toMatchObject([{ code: 'nemesis-unavailable', text: expect.stringContaining(REASON) }]);
  });
});
