// The port on which a driver reaches a server whose Compose file publishes another one.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openProject } from '../../../../src/config/compose/open-project.ts';
import { serverPorts } from '../../../../src/config/compose/recognize/server-ports.ts';
import { serverNamed } from '../../../../src/registry/servers.ts';
import { projectWith } from '../../../support/project-files.ts';

function portsOf(server: string, service: object, files = {}): readonly number[] {
  const compose = JSON.stringify({ name: 'stack', services: { n1: service } });
  const folder = projectWith({ 'compose.yaml': compose, ...files });
  return serverPorts(
    serverNamed(server),
    openProject(join(folder, 'compose.yaml')).services.get('n1'),
  );
}

const redis = { image: 'redis', ports: ['7001:6379'] };
const postgres = { image: 'postgres:17', ports: ['5433:5432'] };

it.each([
  ['a flag', 'redis', 7001, { ...redis, command: 'redis-server --port 7001 --replicaof n0 6379' }],
  ['flags alone', 'redis', 7001, { ...redis, command: '--port 7001', ports: [6379, 7001] }],
  [
    'a script that prepares the server',
    'redis',
    7001,
    { ...redis, command: 'sh -c "sleep 1 && redis-server --port 7001 2>&1"' },
  ],
  [
    'a config file',
    'redis',
    7001,
    { ...redis, command: 'redis-server /r.conf', volumes: ['./r.conf:/r.conf'] },
    { 'r.conf': 'port 7001' },
  ],
  ['a flag', 'postgresql', 5433, { ...postgres, command: 'postgres -p 5433' }],
  [
    'a flag',
    'etcd',
    12_379,
    { image: 'etcd', command: 'etcd --listen-client-urls http://0.0.0.0:12379', ports: [2379] },
  ],
])('drops the published default port if %s moves %s', (_, server, port, service, files = {}) => {
  expect(portsOf(server, service, files)).toEqual([port]);
});

it.each([
  [
    'a second server runs in the background',
    'redis',
    6379,
    { ...redis, command: 'sh -c "redis-server --port 7001 & redis-server"' },
  ],
  [
    "a tool's flag names another server's port",
    'postgresql',
    5432,
    { ...postgres, command: 'bash -c "pg_basebackup -U postgres -p 5433; exec postgres"' },
  ],
  [
    'a script sets it again',
    'redis',
    6379,
    { ...redis, command: 'sh -c "echo port 7000 >r; sed -i s/7000/6379/ r; redis-server r"' },
  ],
  [
    'a pooler runs beside the server',
    'postgresql',
    5432,
    { ...postgres, command: 'sh -c "pgbouncer -d /p.ini; postgres -p 5433"' },
  ],
  [
    'a custom image may start more',
    'postgresql',
    5432,
    { ...postgres, image: 'shop/db', command: 'postgres -p 5433' },
  ],
  [
    'only a variable names another',
    'redis',
    6379,
    { ...redis, command: 'redis-server', environment: { REDIS_PORT_NUMBER: 7001 } },
  ],
])('keeps the published port if %s', (_, server, port, service) => {
  expect(portsOf(server, service)).toEqual([port]);
});
