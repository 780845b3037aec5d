// `ordeal.yaml`: what it defines, and what is said of mistakes in it.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { findConfig } from '../../../../src/config/find-config.ts';
import { loadConfig } from '../../../../src/config/load-config.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

let folder: string;

beforeAll(() => {
  folder = temporaryFolder('yaml');
  const services = ['kv1', 'kv2'].map((name) => `  ${name}: { image: "kv:1", expose: [8080] }`);
  const text = ['services:', ...services, '  proxy: { image: "nginx:1" }'].join('\n');
  writeFileSync(join(folder, 'docker-compose.yml'), text);
});

async function load(fields: string) {
  const path = join(folder, 'ordeal.yaml');
  writeFileSync(path, `systems:\n  store:\n    compose: ./docker-compose.yml\n${fields}`);
  const { systems } = await loadConfig(path);
  return systems.get('store');
}

it('has the nodes, roles, client and faults that it names', async () => {
  const system = await load(`
    nodes: [kv2]
    roles: [leader, follower]
    status: { http: /status, port: 8080, role: $.role }
    client:
      http:
        register:
          read: { get: "/{key}" }
          write: { put: "/{key}", body: "{value}" }
          cas: { post: "/{key}", body: ["{from}", "{to}"] }
    nemesis: [kill]
    options: [{ name: reads, default: fresh, choices: [fresh, stale] }]
    metrics: { port: 8080 }
    alerts: { down: up < 1 }
`);
  expect(system).toMatchObject({
    ...{ roles: ['leader', 'follower'], workloads: ['register'], usualNemeses: ['kill'] },
    nodes: { default: 1, minimum: 1 },
    implementation: { helpers: ['kv1', 'proxy'] },
    alerts: [{ name: 'down', rule: 'up < 1' }],
    options: [{ name: 'reads', default: 'fresh' }],
  });
  expect(system?.nodes.names?.(1)).toEqual(['kv2']);
  expect(() => system?.nodes.names?.(3)).toThrow(
    '--nodes: the Compose file defines 1 node (kv2), got 3',
  );
});

it.each([
  ['    nods: [kv1]', 'ordeal.yaml:4:5: systems.store: unknown field "nods"'],
  ['    client: kafka', "ordeal.yaml:4:13: unknown bundled client 'kafka'"],
  ['    nodes: [kv3]', 'ordeal.yaml:4: unknown service kv3'],
  ['    client: { command: [] }', 'ordeal.yaml:4:24: systems.store.client.command'],
  ['    client: { command: [x] }', 'store: workloads: expected a non-empty list'],
  ['    client: { command: [x] }\n    workloads: [sets]', "unknown workload 'sets'"],
])('refuses %s', async (fields, message) => {
  await expect(load(fields)).rejects.toThrow(message);
});

it('may not stand beside another config', () => {
  const both = temporaryFolder('yaml-both');
  for (const name of ['ordeal.yaml', 'ordeal.config.ts']) writeFileSync(join(both, name), '');
  expect(() => findConfig(both)).toThrow('has both ordeal.config.ts and ordeal.yaml');
});
