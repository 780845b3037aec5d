// Seed jobs, graceful restarts and new addresses, from a Compose file to the verdict in the simulator.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { writeProject } from '../support/compose-services.ts';
import { didNotPass, findSeed } from '../support/find-seed.ts';
import { startOrdeal } from './support/ordeal.ts';

function server(body: string) {
  return {
    expose: [3000],
    program: `import fs from 'node:fs'; import http from 'node:http'; ${body}`,
  };
}

async function run(services, system, ...flags: string[]) {
  const folder = writeProject(services);
  const app = { compose: './compose.yaml', nodes: ['app'], clientServices: ['app'], ...system };
  writeFileSync(join(folder, 'ordeal.yaml'), stringify({ systems: { app } }));
  const seed = flags.includes('--seed') ? [] : ['--seed', '1'];
  const words = ['run', '--runtime', 'sim', '--rate', '10', ...seed, ...flags];
  const { exitCode, stdout, stderr } = await startOrdeal(words, {}, folder);
  return { exitCode, folder, output: (stdout + stderr).replace(/\s+/g, ' ') };
}

const BANK = server(`
  let balances = [0, 0];
  http.createServer((request, response) => {
    if (request.url === '/open') balances = [50, 50];
    if (request.method === 'POST') balances = [balances[0] - 1, balances[1] + 1];
    response.end(JSON.stringify(balances));
  }).listen(3000);`);

it.each([
  ['seed', 0, 'no violation found'],
  ['accounts', 254, 'accounts exited with code 0 during the run'],
])('does not blame the application for the slow job %s', async (name, code, text) => {
  const job = {
    program: "setTimeout(fetch, 5000, 'http://app:3000/open'); setTimeout(() => {}, 8000);",
  };
  const { exitCode, folder, output } = await run(
    { app: BANK, [name]: job },
    {
      nemesis: ['pause'],
      actions: { transfer: { post: '/transfer' } },
      checks: { conserved: { sum: 'unchanged', get: '/balances', every: '1s' } },
    },
  );
  expect(output).toContain(text);
  expect(exitCode).toBe(code);
  if (code !== 0) expect((await startOrdeal(['check', 'latest'], {}, folder)).exitCode).toBe(2);
});

const RULES = {
  actions: { save: { post: '/{id}' } },
  checks: { kept: { atLeastOnce: 'save', get: '/', within: '3s' } },
};

it('finds a SIGTERM handler that drops work, with the default faults', async () => {
  const app = server(`
    for (const name of ['todo', 'done']) fs.mkdirSync('/data/' + name, { recursive: true });
    const work = (id) => setTimeout(() => fs.renameSync('/data/todo/' + id, '/data/done/' + id), 500);
    fs.readdirSync('/data/todo').forEach(work);
    process.on('SIGTERM', () => {
      fs.rmSync('/data/todo', { recursive: true });
      process.exit();
    });
    http.createServer(({ method, url }, response) => {
      if (method === 'GET') return response.end(JSON.stringify(fs.readdirSync('/data/done')));
      fs.writeFileSync('/data/todo' + url, '');
      work(url.slice(1));
      response.end();
    }).listen(3000);`);
  const { exitCode, output } = await findSeed(
    (seed) => run({ app }, RULES, '--json', '--seed', `${seed}`),
    didNotPass,
  );
  expect(exitCode, output).toBe(1);
  expect(output).toMatch(/"kept": ?\{[^}]*"verdict": ?"invalid"/);
});

const STORE = server(`
  http.createServer(({ method, url }, response) => {
    if (method === 'POST') fs.writeFileSync('/data' + url, '');
    response.end(JSON.stringify(fs.readdirSync('/data')));
  }).listen(3000);`);

it.each([
  ['resolves a name once', "(await dns.lookup('store')).address", 1],
  ['resolves a name for each connection', "'store'", 0],
])('recreates the store of an application that %s', async (_, host, code) => {
  const app = server(`
    import dns from 'node:dns/promises';
    const host = ${host};
    http.createServer(({ method, url }, response) => {
      fetch('http://' + host + ':3000' + url, { method })
        .then(async (reply) => response.end(await reply.text()))
        .catch(() => response.writeHead(502).end());
    }).listen(3000);`);
  const system = { ...RULES, nodes: ['app', 'store'], recoverWithin: '5s' };
  const { exitCode, output } = await run(
    { app, store: STORE },
    system,
    '--nemesis',
    'recreate',
    '--json',
  );
  expect(exitCode, output).toBe(code);
  expect(output).toContain('store moved from 10.77.0.2 to 10.79.0.1');
});

it('refuses recreate with fixed addresses, and leaves it out of the defaults', async () => {
  const app = { ...STORE, networks: { default: { ipv4_address: '172.20.0.5' } } };
  expect(await run({ app }, RULES, '--nemesis', 'recreate')).toMatchObject({
    exitCode: 254,
    output: expect.stringContaining('the services have fixed IP addresses'),
  });
  expect((await run({ app }, RULES)).output).toContain(
    '--nemesis kill,pause,connection,restart,http ',
  );
});
