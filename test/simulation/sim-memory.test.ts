// The simulator releases log lines and retired clients during a run.

import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { CreateProgram } from '../../src/node/types.ts';
import { SimLogs } from '../../src/runtime/sim/sim-log.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { slowTest } from '../support/tiers.ts';
import { bodyOf, sleepVirtually, startSimulation } from './support/clusters.ts';
import { echo } from './support/programs.ts';

const verbose: CreateProgram = (env) => ({
  start() {
    for (let line = 0; line < 300; line++) env.log('verbose', { line, text: 'x'.repeat(1_000) });
  },
  receive: () => undefined,
});

function linesOf(path: string): readonly Record<string, unknown>[] {
  return readFileSync(path, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
}

it('writes a log while the simulation runs, completely and in order', async () => {
  const directory = temporaryFolder('logs');
  const path = join(directory, 'nodes', 'n1.log');
  const cluster = await startSimulation(verbose, { nodes: 1, keepLogs: true, directory });
  const sizeWhileRunning = statSync(path, { throwIfNoEntry: false })?.size;
  expect(await cluster.stop()).toEqual([]);
  expect(sizeWhileRunning).toBeGreaterThan(230_000);
  expect(linesOf(path).flatMap(({ line }) => line ?? [])).toEqual([...Array(300).keys()]);
});

it('reports a log that cannot be written, without crashing its node', async () => {
  const directory = temporaryFolder('logs');
  writeFileSync(join(directory, 'nodes'), '');
  const cluster = await startSimulation(verbose, { nodes: 1, keepLogs: true, directory });
  const { status } = await cluster.nodeState('n1');
  expect(await cluster.stop()).toEqual([expect.stringContaining('logs could not be written')]);
  expect(status).toBe('running');
});

slowTest('resumes a full log after ten simulated minutes', async () => {
  const directory = temporaryFolder('logs');
  const logs = new SimLogs(directory);
  for (let line = 0; line < 35; line++) logs.add(0, 'n1', 'early', { text: 'x'.repeat(2 ** 20) });
  logs.add(600e9, 'n1', 'late', {});
  await logs.close();
  expect(linesOf(join(directory, 'nodes', 'n1.log')).slice(32)).toEqual([
    { event: 'log-full', dropped: 3 },
    { event: 'late', time: 600e9 },
  ]);
});

it('forgets the message ids of idle clients only', async () => {
  const cluster = await startSimulation(echo, { nodes: 1 });
  const { messages } = cluster;
  const nextIdOf = async (client: string): Promise<unknown> => {
    const connection = await messages.connect(client, 'n1');
    const reply = await connection.request({ type: 'echo' }, 1_000);
    connection.close();
    return bodyOf(reply)['in_reply_to'];
  };
  await nextIdOf('c1');
  await nextIdOf('c2');
  await messages.connect('c2', 'n1');
  await sleepVirtually(cluster, 2_000);
  await nextIdOf('c3');
  messages.forgetClients?.(new Set(['c1', 'c2', 'c3']), 1e9);
  const ids = await Promise.all(['c1', 'c2', 'c3'].map(nextIdOf));
  await cluster.stop();
  expect(ids).toEqual([1, 2, 2]);
});
