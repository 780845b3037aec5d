// Sweeps a flawed and a correct application for each way of telling calls apart.

import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { startOrdeal } from './support/ordeal.ts';

const db = {
  image: 'postgres:15',
  environment: { POSTGRES_PASSWORD: 'pw' },
  expose: [5432],
  volumes: ['./schema.sql:/docker-entrypoint-initdb.d/schema.sql:ro'],
};

function sweep(CASE: string, isFlawed: boolean, only: string) {
  const service = (name: string, ...expose: number[]) => ({
    ...{ image: 'node:20', command: `node /app/${name}.mjs`, expose, volumes: ['.:/app:ro'] },
    environment: { CASE, FLAWED: String(isFlawed) },
  });
  const services = {
    app: service('app', 3000),
    store: service('store', 4000, 4001, 4002),
    ...(CASE === 'postgresql' && { db }),
  };
  const values = { size: { min: 1, max: 20 } };
  const app = {
    compose: './compose.yaml',
    nodes: Object.keys(services),
    clientServices: ['app'],
    actions: { order: { post: '/order', body: { id: '{id}', size: '{size}' }, values } },
    checks: {
      once: { exactlyOnce: 'order', service: 'store', port: 4000, get: '/charges', within: '2s' },
    },
  };
  const folder = projectWith({
    'compose.yaml': JSON.stringify({ services }),
    'ordeal.yaml': JSON.stringify({ systems: { app } }, null, 1),
    'schema.sql': 'CREATE TABLE orders (id text);',
  });
  cpSync(join(import.meta.dirname, 'fixtures/protocol-apps'), folder, { recursive: true });
  symlinkSync(join(import.meta.dirname, '../../node_modules'), join(folder, 'node_modules'));
  const command = 'sweep --runtime sim --seed 1 --jobs 1 --level core --bail --only';
  return startOrdeal([...command.split(' '), only], {}, folder);
}

describe.each([
  ['graphql', 'POST /graphql charge'],
  ['http2', 'GET /charge'],
  ['opaque', 'exchange 1'],
  ['postgresql', 'COMMIT'],
])('%s', { timeout: 600_000 }, (name, step) => {
  it(`names the flaw at ${step}`, async () => {
    const { exitCode, stdout, stderr } = await sweep(name, true, step);
    expect(exitCode, stdout + stderr).toBe(1);
    expect(stdout).toMatch(new RegExp(`\`once\` fails if (the reply to )?\`${step}\``));
  });

  it('passes without the flaw', async () => {
    const { exitCode, stdout, stderr } = await sweep(name, false, step);
    expect(exitCode, stdout + stderr).toBe(0);
  });
});
