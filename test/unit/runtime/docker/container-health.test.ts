// Health checks of containers: the image's configuration, and the report of a failure.

import { expect, it } from 'vitest';
import { Secrets } from '../../../../src/base/secrets/secrets.ts';
import {
  containerHealth,
  showsEntryPoint,
} from '../../../../src/runtime/docker/containers/container-health.ts';
import { imageHealthOf } from '../../../../src/runtime/docker/images/image-health.ts';
import { PROBE_PORT } from '../../../../src/runtime/sandbox/prober.ts';
import { CommandExitError } from '../../../../src/system/explain-command.ts';

const image = imageHealthOf({
  Healthcheck: { Test: ['CMD-SHELL', 'ping db'], Interval: 2e9, Retries: 5 },
  Shell: ['bash', '-c'],
});

it("reads the image's check", () => {
  const timing = { intervalMs: 2_000, timeoutMs: 0, retries: 5 };
  expect(image).toMatchObject({ command: ['bash', '-c', 'ping db'], timing });
  expect(imageHealthOf({ Healthcheck: { Test: ['NONE'] } }).command).toEqual([]);
});

it.each([
  ['postgres', true],
  ['mysqld', true],
  ['mariadbd', true],
  ['mongod', true],
  ['node', false],
])('knows whether the official image of %s has a temporary server', (program, expected) => {
  const config = { Entrypoint: ['docker-entrypoint.sh'], Cmd: [program] };
  expect(imageHealthOf(config).hasTemporaryServer).toBe(expected);
});

it("lets a service disable the image's check", async () => {
  expect(containerHealth({ image }).hasCheck).toBe(true);
  const disabled = containerHealth({ id: 'db', image, command: [] });
  await expect(disabled.check(1_000)).rejects.toThrow('it has no health check');
});

it('reports the command, the exit code and both outputs, without secrets', async () => {
  const password = 'correct-horse-battery';
  const execute = async (argv, _, onStderr) => {
    onStderr(`wrong password ${password}\n`);
    throw new CommandExitError(argv, 2, 'no response\n', '');
  };
  const secrets = new Secrets({ values: [password], names: [] });
  const command = ['/bin/sh', '-c', `ping -p${password}`];
  const health = containerHealth({ image, command, secrets, container: () => ({ execute }) });
  const { text } = await health.check(1_000);
  expect(text).toMatch(/`ping -p.+` exited with code 2: no response \| wrong password/);
  expect(text).not.toContain(password);
});

it.each([
  ['loopback', '0100007F:6989', true],
  ["Ordeal's probe port", `00000000:${PROBE_PORT.toString(16).toUpperCase()}`, true],
  ['all addresses', '00000000:6989', false],
])('classifies a listener on %s', async (_, address, expected) => {
  const agent = { read: async () => `   0: ${address} 00000000:0000 0A 00000000:00000000` };
  expect(await containerHealth({ image, agent, hasPorts: true }).isUnreachable()).toBe(expected);
});

it.each([
  ['bash /usr/local/bin/docker-entrypoint.sh postgres', true],
  ['bash /usr/local/bin/docker-entrypoint.sh /usr/sbin/mysqld', true],
  ['bash /usr/local/bin/docker-entrypoint.sh --replSet rs0', true],
  ['/sbin/docker-init -- docker-entrypoint.sh postgres postgres', false],
  ['sh /backup/docker-entrypoint.sh sleep 3600', false],
])('knows whether the processes `%s` initialize a database', (words, expected) => {
  expect(showsEntryPoint(`${words} `.replaceAll(' ', '\0'))).toBe(expected);
});
