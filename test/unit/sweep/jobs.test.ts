import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { totalmem } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';
import { createMeter } from '../../../src/run/capacity/cluster-meter.ts';
import { affordableJobs, committingJobs } from '../../../src/run/capacity/jobs.ts';

it.each([
  [3, 2, 8],
  [7, 2, 3],
  [7, 8, 8],
  [30, 2, 1],
])('runs clusters of %i nodes on %i cores %i at a time', (nodes, cores, jobs) => {
  expect(affordableJobs(true, nodes, { cores, freeBytes: 2 ** 36 })).toBe(jobs);
});

it.each([
  [3, 2, 4],
  [6, 2, 2],
  [20, 2, 2],
  [6, 8, 4],
])('runs commit protocols of %i services on %i cores %i at a time', (nodes, cores, jobs) => {
  expect(committingJobs(nodes, { cores, freeBytes: 2 ** 36 })).toBe(jobs);
});

const GIB = 2 ** 30;
const local = { cores: 2, freeBytes: 7 * GIB };
const measure = (runtime) => createMeter(runtime, local)(Promise.resolve());
const engine = (usage) => ({
  usage: async () => ({ memoryBytes: GIB, cpuMs: 0, cores: 4, totalBytes: 3 * GIB, ...usage }),
});

it('measures the memory of a server behind a shell', async () => {
  const script = 'kept = Buffer.alloc(2 ** 27, 1); console.log(); process.stdin.resume()';
  const shell = spawn('sh', ['-c', '"$0" -e "$1"; true', process.execPath, script]);
  onTestFinished(() => shell.stdin.end());
  await once(shell.stdout, 'data');
  expect((await measure({})).size.memoryBytes).toBeGreaterThan(2 ** 27);
});

it("uses the memory and the cores of the engine's machine", async () => {
  expect((await measure(engine())).host).toEqual({ cores: 4, freeBytes: 2 * GIB });
  expect((await measure(engine({ totalBytes: totalmem() }))).host.freeBytes).toBe(7 * GIB);
});

it('has no measurement if the engine has no counters, or fails', async () => {
  expect(await measure(engine({ memoryBytes: 0 }))).toBeNull();
  expect(await measure({ usage: () => Promise.reject(new Error('lost')) })).toBeNull();
});
