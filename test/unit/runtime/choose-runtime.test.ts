// The choice of a runtime when the engine cannot pull the base image.

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { chooseRuntime } from '../../../src/runtime/choose-runtime.ts';
import { findPrivilege } from '../../../src/runtime/process/privilege.ts';
import { type FakeEngine, startFakeEngine } from './docker/support/fake-engine.ts';

/** Of another architecture, so that the base image cannot be made from this machine's files. */
const VERSION = { Version: '27.0.0', ApiVersion: '1.46', Os: 'linux', Arch: 's390x' };
const program = { kind: 'program' };
const imageOnly = {
  kind: 'server',
  node: () => ({ processes: [{ sources: [{ kind: 'image', name: 'kv:1' }] }] }),
};

let fake: FakeEngine;
let hasBase: boolean;

beforeEach(async () => {
  hasBase = false;
  fake = await startFakeEngine(({ path }) => {
    if (path === '/version') return [200, VERSION];
    if (path === '/images/create') return [500, { message: 'no route to the registry' }];
    return hasBase && path.startsWith('/images/ordeal-base:') ? [200, { Id: 'abc' }] : undefined;
  });
  vi.stubEnv('DOCKER_HOST', `unix://${fake.socketPath}`);
});

afterEach(() => {
  fake.close();
  vi.unstubAllEnvs();
});

async function choose(name, kind) {
  const notes: string[] = [];
  const { runtime, why } = await chooseRuntime(name, [{ ...kind, nodes: ['n1'] }], {
    progress: (t) => notes.push(t),
  });
  return { name: runtime.name, why, notes };
}

it('auto falls back to processes, and reports the error', async () => {
  const { name, why, notes } = await choose('auto', program);
  expect(name).toBe('process');
  expect(why).toBe('the base image could not be downloaded');
  expect(notes.at(-1)).toMatch(/^pulling node:.*no route to the registry; using local processes/);
});

it('auto uses containers if the engine has the base image', async () => {
  hasBase = true;
  expect(await choose('auto', program)).toMatchObject({ name: 'docker', notes: [] });
});

it('there is no fallback for --runtime docker, or for nodes that are only images', async () => {
  expect((await choose('docker', program)).name).toBe('docker');
  expect((await choose('auto', imageOnly)).name).toBe('docker');
});

it('images without an engine are refused with the reason why there is none', async () => {
  vi.stubEnv('DOCKER_HOST', 'unix:///nonexistent/docker.sock');
  await expect(choose('auto', imageOnly)).rejects.toThrow(
    /require Docker, but .*DOCKER_HOST.*ENOENT/,
  );
});

it('auto replaces an image that cannot be pulled only with an installed program that comes first', async () => {
  hasBase = true;
  const withCommand = (path) => ({
    kind: 'server',
    node: () => ({
      processes: [
        {
          sources: [
            { kind: 'command', path },
            { kind: 'image', name: 'kv:1' },
          ],
        },
      ],
    }),
  });
  const hasNamespaces = (await findPrivilege()).kind !== 'none';
  const { name, notes } = await choose('auto', withCommand(process.execPath));
  expect(name).toBe(hasNamespaces ? 'process' : 'docker');
  expect(/kv:1 .*; using local processes/.test(notes.join())).toBe(hasNamespaces);
  expect((await choose('docker', withCommand(process.execPath))).name).toBe('docker');
  expect((await choose('auto', withCommand('/nonexistent/kv'))).name).toBe('docker');
  const [{ sources }] = withCommand(process.execPath).node().processes;
  const imageFirst = {
    kind: 'server',
    node: () => ({ processes: [{ sources: sources.toReversed() }] }),
  };
  expect((await choose('auto', imageFirst)).name).toBe('docker');
});
