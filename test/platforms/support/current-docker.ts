// The machine, the ways to reach its engine, and the commands of the current-docker tests.

import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, vi } from 'vitest';
import { startMachine } from './machine.ts';
import { startSsh, startTls } from './remote-access.ts';

export const IN_JOB = ['nsenter', '--net=/run/netns/job'];
export const OVER_TCP = { prefix: IN_JOB, env: { DOCKER_HOST: 'tcp://docker:2375' } };
export const RAFT = ['run', 'raft-kv', '--runtime', 'docker', '--seed', '1'];

export function expectExit({ exitCode, all }, expected, pattern) {
  expect(exitCode, all).toBe(expected);
  expect(all).toMatch(pattern);
}

/** Starts a machine for the enclosing group, and checks that each test leaves nothing behind. */
export function currentDocker() {
  const machine = {} as Awaited<ReturnType<typeof startMachine>>;
  let certificates = '';
  const overTls = (name, port = 2376) => ({
    prefix: IN_JOB,
    env: {
      DOCKER_HOST: `tcp://docker:${port}`,
      DOCKER_TLS_VERIFY: '1',
      DOCKER_CERT_PATH: join(certificates, name),
    },
  });
  const folder = async (name) => {
    await machine.box.run(['install', '-d', '-o', 'tester', join(machine.home, name)]);
    return join(machine.home, name);
  };
  const imagesIn = async (repository, format = '{{.Repository}}:{{.Tag}}') =>
    (await machine.docker('images', repository, `--format=${format}`)).split('\n');

  beforeAll(async () => {
    Object.assign(machine, await startMachine());
    certificates = await startTls(machine.box);
    await startSsh(machine.box, machine.home);
  }, 600_000);
  // An idle ssh exits a moment after Ordeal, when it has seen the end of its input.
  afterEach(() => vi.waitFor(async () => expect(await machine.leftovers()).toBe(''), 30_000));
  afterAll(() => machine.box?.stop());
  return { machine, overTls, folder, imagesIn };
}
