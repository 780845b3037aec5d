// Logins from Kubernetes Secrets: their references in a config, and their values in each cluster.

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { createRealClock } from '../../../src/base/clock.ts';
import { Secrets } from '../../../src/base/secrets/secrets.ts';
import { readyClient } from '../../../src/clients/ready/ready-client.ts';
import { loadConfig, registryOf } from '../../../src/config/load-config.ts';
import type { SecretKey } from '../../../src/runtime/attachment.ts';
import type { System } from '../../../src/system/system.ts';
import { projectWith } from '../../support/project-files.ts';

const kubernetes = { context: 'kind', deploy: 'true', selector: 'a=b', ports: [5432] };
const user = { secret: 'db-app', key: 'username' };
const password = { secret: 'db-app', key: 'password' };

async function yaml(system: object): Promise<System> {
  const folder = projectWith({ 'ordeal.yaml': stringify({ systems: { db: system } }) });
  return (await loadConfig(join(folder, 'ordeal.yaml'))).systems.get('db') as System;
}

function typescript(fields: object): System {
  const file = { path: join(projectWith({}), 'ordeal.config.ts'), text: '' };
  const systems = [{ name: 'db', node: { kubernetes }, ...fields }];
  return registryOf({ systems }, file).systems.get('db') as System;
}

/** What a run gives a hook, in a cluster whose Secret has these values. */
function cluster(values: Record<string, string>, port = 1) {
  const warnings: string[] = [];
  return {
    ...{ node: 'n1', nodes: ['n1'], options: {}, clock: createRealClock(), warnings },
    secrets: new Secrets(),
    podSecret: ({ key }: SecretKey) => values[key],
    warn: ({ text }) => warnings.push(text),
    host: () => '127.0.0.1',
    endpoint: async () => ({ host: '127.0.0.1', port }),
  };
}

/** Its status has the options that its driver received. */
function echoingSystem(): System {
  const client = { workloads: ['set'], packages: [], roles: ['leader'] };
  const facts = { name: 'echo', title: 'Echo', ports: {}, client };
  const status = ({ options }) => ({ role: 'leader', details: options });
  const server = { facts, driver: { status, client: () => ({}) } };
  return typescript({ client: readyClient(server, { user, password }) });
}

describe('a login from a Secret', () => {
  it('is listed in the attachment of deployed and of attached pods', async () => {
    const client = { name: 'postgresql', user, password };
    const pods = { context: 'kind', namespace: 'a', selector: 'a=b' };
    for (const nodes of [{ kubernetes }, { attach: { kubernetes: pods, ports: [5432] } }]) {
      const { implementation } = await yaml({ ...nodes, client });
      expect(implementation.attachment.secrets).toEqual([user, password]);
    }
  });

  it('reaches the driver as the value of each cluster, and is concealed', async () => {
    const system = echoingSystem();
    for (const value of ['first-s3cr3t-value', 'second-s3cr3t-value']) {
      const access = cluster({ username: 'application', password: value });
      const { details } = await system.status(access, 1_000);
      expect(details).toMatchObject({ user: 'application', password: value });
      expect(access.secrets.redact(`application ${value}`)).toBe('application [redacted-1]');
      expect(access.warnings).toEqual([]);
    }
  });

  it('warns of a password that is too short to hide', async () => {
    const access = cluster({ username: 'u', password: 'pw' });
    await echoingSystem().status(access, 1_000);
    expect(new Set(access.warnings)).toEqual(
      new Set([expect.stringContaining('the key password of the Secret db-app is shorter than')]),
    );
  });

  it('is sent with HTTP requests, and is not read as a template', async () => {
    const server = createServer(({ headers }, response) =>
      response.end(JSON.stringify({ role: `${headers.authorization} ${headers['x-token']}` })),
    );
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = server.address() as AddressInfo;
    const system = await yaml({
      kubernetes,
      http: { basicAuth: { user: 'admin', password }, headers: { 'X-Token': { ...user } } },
      status: { http: '/', role: '$.role' },
    });
    const access = cluster({ username: 'a-{token}', password: '{password}' }, port);
    const { role } = await system.status(access, 5_000);
    expect(role).toBe(`Basic ${btoa('admin:{password}')} a-{token}`);
  });

  it.each([
    [{ attach: { nodes: { a: 'a' }, ports: [1] } }, password, 'a Secret needs kubernetes or'],
    [{ kubernetes }, { secret: '--all', key: 'a' }, 'expected the name and a key of a Secret'],
    [{ kubernetes }, { secret: 'db-app' }, 'key'],
  ])('is refused with %j and %j', async (nodes, reference, message) => {
    await expect(
      yaml({ ...nodes, client: { name: 'postgresql', password: reference } }),
    ).rejects.toThrow(new RegExp(`ordeal\\.yaml:\\d+.*${message}`));
  });

  it('is refused for a setting that is not part of a login', () => {
    expect(() => typescript({ client: readyClient('etcd', { reads: password }) })).toThrow(
      'reads cannot come from a Secret',
    );
  });
});
