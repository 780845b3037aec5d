// Health checks that order a start, and servers that pass them before they are ready.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { start } from '../../src/library/ordeal.ts';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { findPayload } from '../../src/runtime/docker/images/package-files.ts';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { IDLE, writeProject } from '../support/compose-services.ts';
import { nightlyTest } from '../support/tiers.ts';
import { describeWithEngine, engine } from './support/engine.ts';
import { buildPostgresImage } from './support/postgres.ts';

const AFTER_DB = { db: { condition: 'service_healthy' } };

/** Listens on a Unix socket at once, and on TCP 2.5 s after the process began. */
const TWO_STAGES = `
  import net from 'node:net';
  const serve = (address) => net.createServer((socket) => socket.destroy()).listen(address);
  serve('/tmp/db.sock');
  setTimeout(() => serve(4000), Math.max(0, 2_500 - performance.now()));`;

async function run(services, settings = {}) {
  const { tag } = await ensureNodeImage(engine(), findPayload(), () => undefined);
  const folder = writeProject(services, tag);
  const stack = { compose: './compose.yaml', nodes: ['db'], ...settings };
  writeFileSync(join(folder, 'ordeal.yaml'), stringify({ systems: { stack } }));
  const words = 'run --runtime docker --nemesis none --time-limit 1s'.split(' ');
  return startOrdeal(words, { DOCKER_HOST: engine().address }, folder);
}

describeWithEngine('a health check', () => {
  it('first runs after its interval', async () => {
    const test = ['CMD', 'node', '-e', "net.connect('/tmp/db.sock', process.exit)"];
    const { exitCode, stderr } = await run({
      db: { program: TWO_STAGES, expose: [4000], healthcheck: { test, interval: '5s' } },
      migrate: {
        program: "import net from 'node:net'; net.connect(4000, 'db', process.exit);",
        depends_on: AFTER_DB,
      },
    });
    expect(exitCode, stderr).toBe(0);
  });

  it('that never passes is reported with its cause', async () => {
    const test = ['CMD', 'node', '-p', 'process.exitCode = 3, 6 * 7'];
    const db = { program: IDLE, healthcheck: { test } };
    const { exitCode, stderr } = await run({ db }, { startWithin: '1s' });
    expect(exitCode, stderr).toBe(254);
    expect(stderr).toContain('`node -p process.exitCode = 3, 6 * 7` exited with code 3: 42');
    expect(stderr).not.toMatch(/startWithin|more time/);
  });

  nightlyTest.each([
    ['with a job', { healthcheck: { test: 'pg_isready', interval: '200ms', retries: 999 } }],
    ['if the final server has no port', { init: true, command: ['-c', 'listen_addresses='] }],
  ])("does not end the start on PostgreSQL's temporary server, %s", async (_, fields) => {
    const query = ['psql', '-U', 'postgres', '-Atc', 'TABLE seeded'];
    const db = {
      command: 'postgres',
      environment: { POSTGRES_HOST_AUTH_METHOD: 'trust' },
      volumes: ['./seed.sql:/docker-entrypoint-initdb.d/seed.sql:ro'],
      ...fields,
    };
    const migrate = { command: [...query, '-h', 'db'], depends_on: AFTER_DB };
    const { tag } = await ensureNodeImage(engine(), findPayload(), () => undefined);
    const services = {
      db,
      app: { program: IDLE, image: tag },
      ...(fields.healthcheck && { migrate }),
    };
    const folder = writeProject(services, await buildPostgresImage(engine()));
    writeFileSync(join(folder, 'seed.sql'), 'SELECT pg_sleep(3); CREATE TABLE seeded AS SELECT 42');
    const compose = join(folder, 'compose.yaml');
    const stack = await start({ compose, services: ['app'] });
    try {
      expect(await stack.logs('db')).toContain('pg_sleep');
    } finally {
      await stack.stop();
    }
  });
});
