// `kubernetes` in YAML and TypeScript: its deployment, its defaults, its Service, and mistakes.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { readyClient } from '../../../src/clients/ready/ready-client.ts';
import { loadConfig, registryOf } from '../../../src/config/load-config.ts';
import { hasCustomNemeses } from '../../../src/system/application-nemeses.ts';
import { usualNodes } from '../../../src/system/node-names.ts';
import type { System } from '../../../src/system/system.ts';
import { projectWith } from '../../support/project-files.ts';

const PODS = { context: 'kind', deploy: 'helm install db ./chart', selector: 'a=b', ports: [2379] };
const THREE = ['n1', 'n2', 'n3'];

async function load(system: object): Promise<System> {
  const folder = projectWith({ 'ordeal.yaml': stringify({ systems: { db: system } }) });
  return (await loadConfig(join(folder, 'ordeal.yaml'))).systems.get('db') as System;
}

function yaml(fields: object = {}, pods: object = {}): Promise<System> {
  return load({ kubernetes: { ...PODS, ...pods }, client: 'etcd', ...fields });
}

function typescript(fields: object = {}, pods: object = {}): System {
  const file = { path: join(projectWith({}), 'ordeal.config.ts'), text: '' };
  const node = { kubernetes: { ...PODS, ...pods } };
  const systems = [{ name: 'db', node, client: readyClient('etcd'), ...fields }];
  return registryOf({ systems }, file).systems.get('db') as System;
}

describe.each([
  ['YAML', yaml],
  ['TypeScript', async (fields?: object, pods?: object) => typescript(fields, pods)],
])('kubernetes in %s', (_, read) => {
  it('becomes a deployment with a client and a status on each pod', async () => {
    const system = await read();
    expect(system.implementation.attachment).toEqual({
      ...PODS,
      ...{ kind: 'deployment', ports: { client: 2379 }, hostPID: false },
      ...{ agentImage: 'ordeal-agent:latest', folder: expect.stringContaining('project') },
    });
    expect(system.clientNodes(usualNodes(system.nodes), {})).toEqual(THREE);
    expect(system.reportsRoles).toBe(true);
    expect(system.recovery.automaticFailover).toBe(true);
  });

  it('has default nemeses that do not restrict a gate', async () => {
    const [plain, signalled] = [await read(), await read({}, { hostPID: true })];
    expect(plain.usualNemeses).toEqual(['partition', 'kill', 'restart']);
    expect(signalled.usualNemeses).toContain('pause');
    expect([plain, signalled].some(hasCustomNemeses)).toBe(false);
    expect(plain.faultSchedule).toBe('sequential');
  });

  it('puts its Service in front of the group of the pods', async () => {
    const system = await read({}, { service: 'db-rw' });
    const nodes = usualNodes(system.nodes);
    expect(nodes).toEqual([...THREE, 'db-rw']);
    expect(system.clientNodes(nodes, {})).toEqual(['db-rw']);
    expect(system.groups(nodes)).toEqual([{ name: 'pods', nodes: THREE, automaticFailover: true }]);
    expect(system.reportsRoles).toBe(true);
  });

  it('runs its commands in the pods, and not in the node of its Service', async () => {
    const commands = { maintenance: [{ name: 'compact', run: 'a' }], afterStart: { run: 'b' } };
    const { afterStart, maintenance } = await read(commands, { service: 'db-rw' });
    expect([afterStart.nodes, maintenance[0].nodes]).toEqual([THREE, THREE]);
  });

  it('accepts the settings that work for pods', async () => {
    const system = await read({
      restartPolicy: 'always',
      disks: { forgotten: 'minority' },
      maintenance: [{ name: 'compact', run: 'compact' }],
      afterStart: { run: 'unseal' },
      afterOutage: { run: 'bootstrap' },
      status: { log: { leader: 'elected' } },
    });
    expect(system.disks.forgotten).toBe('minority');
  });

  it.each([
    [{ disks: { damaged: 'minority' } }, {}, 'does not support disks.damaged'],
    [{ afterOutage: { restart: { args: ['-x'] } } }, {}, 'does not support afterOutage.restart'],
    [{}, { service: 'n4' }, 'the name n4 is reserved'],
    [{}, { service: 'client' }, 'the name client is reserved'],
    [{}, { service: 'db.svc:1' }, 'is not a valid Service name'],
    [{ groups: { all: { nodes: ['n1', 'db'] } } }, { service: 'db' }, 'cannot be a member'],
    [{ clientServices: ['n1'] }, { service: 'db' }, 'does not list the Service db'],
    [{}, { context: undefined }, 'context'],
  ])('refuses %j with %j', async (fields, pods, message) => {
    await expect(read(fields, pods)).rejects.toThrow(message);
  });
});

describe('kubernetes', () => {
  it.each([
    ['postgresql', undefined, undefined],
    ['redis', undefined, undefined],
    ['mysql', undefined, undefined],
    ['s3', 'leaderless', undefined],
    ['nats', undefined, true],
  ])('infers for %s only what holds for all deployments', async (client, topology, failover) => {
    for (const pods of [{}, { service: 'db' }]) {
      const { recovery } = await yaml({ client }, pods);
      expect([recovery.topology, recovery.automaticFailover]).toEqual([topology, failover]);
    }
  });

  it("treats an equal list of nemeses as the config's choice", async () => {
    expect(hasCustomNemeses(await yaml({ nemesis: ['partition', 'kill', 'restart'] }))).toBe(true);
  });

  it('names the position of a field that needs other nodes', async () => {
    await expect(yaml({ compose: 'a.yaml' })).rejects.toThrow(
      /ordeal\.yaml:\d+:\d+: compose cannot be combined with kubernetes/,
    );
  });

  it('accepts restartPolicy for attached pods, but not for hosts', async () => {
    const kubernetes = { context: 'kind', namespace: 'a', selector: 'a=b' };
    const attached = (attach: object) =>
      load({ attach: { ...attach, ports: [1] }, restartPolicy: 'always' });
    expect((await attached({ kubernetes })).recovery.restartPolicy).toBe('always');
    await expect(attached({ nodes: { a: 'a' } })).rejects.toThrow('restartPolicy');
  });
});
