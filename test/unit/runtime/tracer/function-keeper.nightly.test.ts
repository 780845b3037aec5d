// The tracer on real programs: it reports and delays their functions, and changes nothing else.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { hostMonotonicMs } from '../../../../src/base/clock.ts';
import type { TraceRule } from '../../../../src/runtime/abilities/functions.ts';
import { argumentsOf } from '../../../../src/runtime/host/compile-c.ts';
import {
  buildTracer,
  tracerBuild,
} from '../../../../src/runtime/sandbox/functions/build-tracer.ts';
import { FAILURES, LIMITS } from '../../../../src/runtime/sandbox/functions/problems.ts';
import { isPaused, statOf } from '../../../../src/runtime/sandbox/neighbours.ts';
import { cannotTest, isRoot, isThere } from '../../../support/requirements.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { scaled } from '../../../support/tiers.ts';
import { tracedNode, tracerOf, until } from './support/traced-node.ts';

const OBSERVE: TraceRule = { type: 'observe' };
const FOREVER_MS = 3_600_000;
const delay = (name: string, delayMs: number): TraceRule => ({
  type: 'delay',
  functions: [{ name, delayMs }],
});
const canTrace =
  (process.arch === 'x64' || cannotTest('the tracer', 'not x86-64', 'use an x86-64 host')) &&
  isRoot('the tracer') &&
  ['cc', 'go'].every((tool) => isThere(tool, 'the tracer'));

describe.runIf(canTrace)('FunctionKeeper', { timeout: 120_000 }, () => {
  const cwd = fileURLToPath(new URL('support', import.meta.url));
  let folder: string;
  const built = (name: string): string => join(folder, name);

  beforeAll(() => {
    folder = temporaryFolder('tracer');
    const env = { PATH: process.env['PATH'], HOME: folder, CGO_ENABLED: '0', GOPROXY: 'off' };
    const run = (tool: string, ...words: string[]) => execFileSync(tool, words, { cwd, env });
    run('cc', '-Werror', ...argumentsOf(tracerBuild(), built('tracer')));
    run('cc', '-shared', '-fPIC', 'library.c', '-o', built('libledger.so'));
    run('cc', '-pthread', 'server.c', built('libledger.so'), '-o', built('c'));
    run('cc', '-pthread', '-s', 'server.c', 'library.c', '-o', built('stripped'));
    run('cc', '-shared', '-fvisibility=hidden', '-s', 'library.c', '-o', built('libbare.so'));
    run(
      'cc',
      '-pthread',
      'server.c',
      'library.c',
      '-Wl,--no-as-needed',
      built('libbare.so'),
      '-o',
      built('mixed'),
    );
    run('go', 'build', '-ldflags=-s', '-o', built('go'), 'server.go');
  }, 120_000);

  async function startNode(program = 'c', ...commands: string[]) {
    const node = tracedNode(built('tracer'));
    return { ...node, server: await node.start(built(program), 'listen', ...commands) };
  }

  async function startWithHeldThread() {
    const node = await startNode();
    await node.keeper.set(delay('deposit', FOREVER_MS));
    await node.server.send('background');
    await until(() => node.hits.length === 1);
    return node;
  }

  it('repeats a delay with shorter holds', async () => {
    const { keeper, hits, server } = await startNode();
    await keeper.set({
      type: 'delay',
      functions: [{ name: 'deposit', delayMs: 20, repeat: true }],
    });
    const atEntry = () => hits.flatMap(({ offset, heldMs }) => (offset === 0 ? heldMs : []));
    while (atEntry().length < 3) await server.send('deposit');
    await keeper.set(null);
    expect(atEntry()).toEqual([20, 15, 11]);
    expect(tracerOf(server.pid)).toBe(0);
  });

  it.each([
    ['c', 'deposit', 'deposit'],
    ['c', 'library', 'library_sum'],
    ['c', 'fork', 'sum'],
    ['go', 'deposit', 'main.deposit'],
  ])('reports a function once for each rule: %s, %s', async (program, command, name) => {
    const { keeper, hits, server } = await startNode(program);
    for (let round = 0; round < 3; round++) {
      await keeper.set(OBSERVE);
      await server.send(command);
      await server.send(command);
    }
    await keeper.set(null);
    expect(hits.filter((hit) => hit.name === name)).toMatchObject(
      Array(3).fill({ offset: 0, heldMs: 0 }),
    );
    expect(tracerOf(server.pid)).toBe(0);
  });

  it('holds a thread at each site, and lists unknown names', async () => {
    const { keeper, hits, server } = await startNode();
    const functions = ['deposit', 'withdraw'].map((name) => ({ name, delayMs: 20 }));
    await keeper.set({ type: 'delay', functions });
    const startMs = hostMonotonicMs();
    await server.send('deposit');
    const elapsedMs = hostMonotonicMs() - startMs;
    await keeper.set(null);
    expect(hits.length).toBeGreaterThan(1);
    expect(hits[0]).toEqual({ name: 'deposit', offset: 0, sites: hits.length, heldMs: 20 });
    expect(elapsedMs).toBeGreaterThanOrEqual(20 * hits.length);
    expect(keeper.status()).toEqual({ functions: 1, unknown: ['withdraw'] });
  });

  it('lets other threads run during a hold, and releases it at the end', async () => {
    const { keeper, server } = await startWithHeldThread();
    await server.send('library');
    await keeper.close();
    await server.send('join');
  });

  it.each([
    ['c', false],
    ['c', true],
    ['go', true],
  ])('leaves a busy program correct: %s, with pauses: %s', async (program, pauses) => {
    // Without a tracer too, a pause makes epoll_wait fail.
    const { keeper, hits, server } = await startNode(
      program,
      'handle',
      pauses ? 'ping' : 'epoll',
      'start',
    );
    for (let cycle = 0; cycle < scaled(240); cycle++) {
      await keeper.set(OBSERVE);
      await keeper.set(delay('deposit', cycle % 2));
      if (pauses) server.child.kill('SIGSTOP');
      const released = keeper.set(null);
      if (pauses) setImmediate(() => server.child.kill('SIGCONT'));
      await released;
    }
    await keeper.set(OBSERVE);
    await until(() => hits.length > 0);
    await server.send('stop');
    expect(keeper.status().failure).toBeUndefined();
  });

  it('leaves a paused server paused', async () => {
    const { keeper, hits, server } = await startNode();
    server.child.kill('SIGSTOP');
    await until(() => isPaused(server.pid));
    const reply = server.send('deposit');
    await keeper.set(OBSERVE);
    await keeper.set(null);
    await until(() => statOf(server.pid)[0] === 'T');
    await keeper.set(OBSERVE);
    expect(hits).toEqual([]);
    server.child.kill('SIGCONT');
    await reply;
    await until(() => hits.some(({ name }) => name === 'deposit'));
  });

  it('passes on the exit of a held server, and traces the next one before it listens', async () => {
    const { keeper, server, start } = await startWithHeldThread();
    server.child.kill('SIGKILL');
    expect(await server.exit).toEqual([null, 'SIGKILL']);
    const next = await start(built('c'), 'ping');
    await until(() => tracerOf(next.pid) !== 0);
    expect(keeper.status()).toEqual({ functions: 1, unknown: [] });
  });

  it('does not trace a health check', async () => {
    const { keeper, start } = await startNode();
    const checks = [await start(built('c'), 'ping'), await start(built('go'), 'ping')];
    await keeper.set(OBSERVE);
    expect(checks.map(({ pid }) => tracerOf(pid))).toEqual([0, 0]);
  });

  function signalTracerOf(pid: number, signal: string): void {
    const tracer = tracerOf(pid);
    expect(tracer).toBeGreaterThan(0);
    process.kill(tracer, signal);
  }

  it.each(['SIGTERM', 'SIGINT'])('restores the server when the tracer gets %s', async (signal) => {
    const { keeper, server } = await startWithHeldThread();
    signalTracerOf(server.pid, signal);
    await until(() => keeper.status().limit !== undefined);
    await server.send('join');
    await server.send('deposit');
    expect(keeper.status().failure).toBeUndefined();
  });

  it('reports a killed tracer, which kills the server', async () => {
    const { keeper, server } = await startWithHeldThread();
    signalTracerOf(server.pid, 'SIGKILL');
    expect(await server.exit).toEqual([null, 'SIGKILL']);
    await keeper.set(null);
    expect(keeper.status().failure).toContain('the tracer ended with SIGKILL');
  });

  it.each([
    ['ping', undefined],
    ['handle', FAILURES.reset],
  ])('keeps SIGTRAP blocked, and reports a lost handler: %s', async (command, failure) => {
    const { keeper, server } = await startNode('c', command);
    await keeper.set(OBSERVE);
    await server.send('block');
    await keeper.set(null);
    expect(keeper.status().failure).toBe(failure);
  });

  it.each([
    ['stripped', 'ping', '/stripped '],
    ['mixed', 'ping', '/libbare.so '],
    ['c', 'ignore', LIMITS.sigtrap],
    ['c', 'patch', LIMITS.modified],
  ])('states a limit: %s, %s', async (program, command, limit) => {
    const { keeper, server } = await startNode(program, command);
    await keeper.set(OBSERVE);
    await server.send('ping');
    expect(keeper.status().limit).toContain(limit);
  });

  it.each([
    ['tracer', LIMITS.traced],
    ['missing', 'cannot start the tracer'],
  ])('states a limit if a second tracer cannot attach: %s', async (tracer, limit) => {
    const { server } = await startWithHeldThread();
    const { keeper, pids } = tracedNode(built(tracer));
    pids.add(server.pid);
    await keeper.set(OBSERVE);
    expect(keeper.status()).toEqual({
      functions: 0,
      unknown: [],
      limit: expect.stringContaining(limit),
    });
  });

  it.each([
    ['ptrace', 'EPERM', LIMITS.forbidden],
    ['pwrite64', 'EIO', LIMITS.unwritable],
  ])('states a limit if the host refuses %s', async (call, error, limit) => {
    const macros = [`-DCALL=SYS_${call}`, `-DERROR=${error}`, `-DTRACER="${built('tracer')}"`];
    execFileSync('cc', [...macros, 'restricted.c', '-o', built(call)], { cwd });
    const { keeper, start } = tracedNode(built(call));
    const server = await start(built('c'), 'listen');
    await keeper.set(OBSERVE);
    await server.send('deposit');
    await keeper.set(null);
    expect(keeper.status()).toEqual({ functions: 0, unknown: [], limit });
  });

  it('needs a compiler only until the tracer is cached', async () => {
    onTestFinished(() => void vi.unstubAllEnvs());
    const path = process.env['PATH'];
    vi.stubEnv('XDG_CACHE_HOME', built('cache')).stubEnv('PATH', '');
    await expect(buildTracer()).rejects.toThrow('delaying functions needs a C compiler');
    vi.stubEnv('PATH', path);
    const tracer = await buildTracer();
    vi.stubEnv('PATH', '');
    expect(await buildTracer()).toBe(tracer);
  });
});
