// Whether `ordeal init` drafts a cluster or an application.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { draftConfig } from '../../../../src/config/draft-config.ts';
import { loadConfig } from '../../../../src/config/load-config.ts';
import { projectWith } from '../../../support/project-files.ts';

/** Loads the draft as a user completes it: with the suggested client, if there is one. */
async function draft(services: object) {
  const volumes = { n1: {}, n2: {}, n3: {} };
  const folder = projectWith({
    'compose.yaml': JSON.stringify({ name: 'stack', services, volumes }),
    Dockerfile: 'FROM scratch\nEXPOSE 7000',
  });
  const { text } = await draftConfig(folder, null);
  const path = join(folder, 'ordeal.yaml');
  writeFileSync(
    path,
    text.replace(/# client:.*/s, (example) => example.replaceAll('# ', '')),
  );
  return { ...parse(text).systems.stack, system: (await loadConfig(path)).systems.get('stack') };
}

const NAMES = ['n1', 'n2', 'n3'];
const three = (service: object) => ({ n1: service, n2: service, n3: service });
const [etcd, proxy, db] = [{ image: 'etcd:3' }, { image: 'nginx' }, { image: 'postgres:16' }];
const patroni = { build: '.', command: 'patroni /etc/patroni.yml', expose: [5432] };
const server = { image: 'mine:1', expose: [8080] };
const peer = { ...server, environment: { PEERS: 'n1:7000,n2:7000,n3:7000' } };
const withVolumes = Object.fromEntries(
  NAMES.map((name) => [name, { ...server, volumes: [`${name}:/data`] }]),
);

it.each([
  ['Patroni and etcd', { etcd, ...three(patroni) }, 'postgresql'],
  [
    'Patroni, etcd and HAProxy from one image',
    {
      dcs: { image: 'patroni', command: 'etcd --name dcs' },
      haproxy: { image: 'patroni', command: 'haproxy', expose: [5000] },
      ...three({ image: 'patroni' }),
    },
    'postgresql',
  ],
  ['etcd', three(etcd), 'etcd'],
  ['etcd in a custom image', three({ ...server, command: '/bin/etcd' }), 'etcd'],
  ['a known store without a client', three({ image: 'consul' }), undefined],
  ['a custom store', three({ build: '.' }), undefined],
  ['peers behind a proxy', { proxy, ...three(peer) }, undefined],
  ['a custom store with a coordinator', { etcd, ...withVolumes }, undefined],
])('a cluster: %s', async (_, services, client) => {
  const { system, ...written } = await draft(services);
  expect([written.clientServices, written.client]).toEqual([NAMES, client]);
  expect(written.nodes).toEqual(Object.keys(services));
  expect([system.recovery.isApplication, system.usualNemeses]).toEqual([false, undefined]);
  expect(system.workloads).toContain('register');
});

it.each([
  ['replicas and a database', { db, web: { ...server, deploy: { replicas: 3 } } }, ['web']],
  ['peers that share a database', { db, ...three(peer) }, NAMES],
  ['replicas that keep their data in etcd', { etcd, ...three(server) }, NAMES],
  ['an outside database', three({ ...server, environment: { DB: 'postgres://db/shop' } }), NAMES],
  ['stateless replicas behind a proxy', { proxy, ...three(server) }, ['proxy']],
  ['different services of one image', { orders: server, stock: server }, ['orders', 'stock']],
  ['a web server in front of Patroni', { etcd, ...three(patroni), web: server }, ['web']],
])('an application: %s', async (_, services, expected) => {
  const { system, clientServices } = await draft(services);
  expect([system.recovery.isApplication, clientServices]).toEqual([true, expected]);
});
