// The setting `startWithin`, for a service whose first start takes 260 s.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { stringify } from 'yaml';
import { runRequest } from '../../../src/library/run.ts';
import { IDLE, writeProject } from '../../support/compose-services.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { nightlyTest, slowTest } from '../../support/tiers.ts';

const program = `
  import http from 'node:http';
  import { setTimeout as sleep } from 'node:timers/promises';
  for (let step = 1; step <= 10; step++) console.log('migrated', await sleep(26_000, step));
  const ids = [];
  http.createServer(({ method, url }, response) => {
    if (method === 'POST') ids.push(url.slice(1));
    response.end(JSON.stringify(method === 'GET' ? ids : {}));
  }).listen(3000);`;

function run(startWithin?: string, others = {}) {
  const config = join(writeProject({ app: { program, expose: [3000] }, ...others }), 'ordeal.yaml');
  const app = {
    compose: './compose.yaml',
    startWithin,
    actions: { save: { post: '/{id}' } },
    checks: { once: { exactlyOnce: 'save', get: '/' } },
  };
  writeFileSync(config, stringify({ systems: { app } }));
  const request = { system: 'app', config, out: temporaryFolder('runs'), nemesis: ['none'] };
  const { signal } = new AbortController();
  return runRequest({ ...request, runtime: 'sim', seed: 1, timeLimitMs: 2_000 }, signal);
}

slowTest('reports the true wait, the last log line and the setting', async () => {
  await expect(run()).rejects.toMatchObject({
    message: expect.stringMatching(/within 240 s: .*last log line of app: migrated 9$/),
    hint: expect.stringContaining('startWithin'),
  });
});

slowTest('waits as long as the setting allows', async () => {
  expect((await run('5m')).verdict).toBe('valid');
});

slowTest('allows for the interval of a health check', async () => {
  const app = {
    program: `${program.replace('26_000', '0')} setTimeout(() => http.createServer().listen(4000), 8_000);`,
    expose: [3000],
    healthcheck: { test: 'true', interval: '10s' },
  };
  const migrate = {
    program: "import net from 'node:net'; net.connect(4000, 'app', process.exit);",
    depends_on: { app: { condition: 'service_healthy' } },
  };
  expect((await run('5s', { app, migrate })).verdict).toBe('valid');
});

nightlyTest('limits a job too', async () => {
  await expect(run('5s', { seed: { program: IDLE } })).rejects.toThrow('did not finish within 5 s');
});

slowTest('refuses a value that is not a duration', async () => {
  await expect(run('soon')).rejects.toThrow(/ordeal.yaml:4.*startWithin: expected a duration/);
});
