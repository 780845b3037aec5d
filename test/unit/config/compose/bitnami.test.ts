// The defaults and variables of Bitnami's Redis Cluster and Galera.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { openProject } from '../../../../src/config/compose/open-project.ts';
import { inferLogin } from '../../../../src/config/compose/recognize/logins.ts';
import { draftConfig } from '../../../../src/config/draft-config.ts';
import { serverNamed } from '../../../../src/registry/servers.ts';
import { projectWith } from '../../../support/project-files.ts';

function project(image: string, environment: object) {
  const services = { n1: { image, environment }, n2: { image }, n3: { image } };
  return projectWith({ 'compose.yaml': JSON.stringify({ name: 'stack', services }) });
}

it.each([
  [{}, '110s'],
  [{ REDIS_CLUSTER_REPLICAS: 0 }, undefined],
])('a creator with %j has the failover limit %s', async (variables, limit) => {
  const folder = project('bitnami/redis-cluster', { REDIS_CLUSTER_CREATOR: 'yes', ...variables });
  const { stack } = parse((await draftConfig(folder, null)).text).systems;
  expect([stack.failoverWithin, stack.automaticFailover]).toEqual([limit, limit && true]);
});

it('logs in as the renamed root, and notes a bootstrap at every start', async () => {
  const folder = project('bitnami/mariadb-galera', {
    MARIADB_ROOT_USER: 'admin',
    MARIADB_ROOT_PASSWORD: 'secret',
    MARIADB_GALERA_CLUSTER_BOOTSTRAP: 'yes',
  });
  const services = [...openProject(join(folder, 'compose.yaml')).services.values()];
  const { settings } = inferLogin(serverNamed('mysql'), services);
  expect(settings).toEqual({ user: 'admin', password: 'secret' });
  expect((await draftConfig(folder, null)).notes.join()).toContain('n1 bootstraps a cluster');
});

it("allows for the 60 s that Bitnami's sentinels wait by default", async () => {
  const services = {
    db: { image: 'bitnami/redis', scale: 3 },
    sentinel: { image: 'bitnami/redis-sentinel', scale: 3 },
  };
  const folder = projectWith({ 'compose.yaml': JSON.stringify({ name: 'stack', services }) });
  expect((await draftConfig(folder, null)).text).toContain('failoverWithin: 440s');
});
