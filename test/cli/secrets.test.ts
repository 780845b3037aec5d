// A marker password and token appear in no file of a run, no report and no output.

import { spawnSync } from 'node:child_process';
import { chmodSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';

const ENV = { PASSWORD: 'MARKER "pass" & word', TOKEN: 'MARKER-api-token', DEBUG: 'ordeal:*' };

/** Logs and echoes every secret, and logs a new one before it responds. */
const SERVER = `
const { PASSWORD, BUG } = process.env;
console.log('password:', PASSWORD);
if (BUG === 'start') process.exit(1);
const orders = [];
let count = 0;
require('http').createServer((request, response) => {
  let body = '';
  request.on('data', (part) => (body += part)).on('end', () => {
    const echo = JSON.stringify([request.headers.authorization, request.headers.cookie, body]);
    const reply = (status, value) => response.writeHead(status).end(JSON.stringify(value));
    console.log(echo);
    count++;
    if (request.url === '/login') {
      if (BUG === 'login' || new URLSearchParams(body).get('password') !== PASSWORD) return reply(403, echo);
      console.log('new MARKER-token-' + count, 'MARKER-cookie-' + count);
      response.setHeader('set-cookie', ['sid=MARKER-cookie-' + count, 'lang=en', 'seen=1']);
      return reply(200, { token: 'MARKER-token-' + count });
    }
    if (!request.headers.authorization?.startsWith('Bearer MARKER')) return reply(401, echo);
    if (request.method === 'GET') return reply(200, orders);
    if (orders.length > 5 && count % 7 === 0) return reply(500, echo.repeat(9));
    const order = { id: JSON.parse(body).id, cart: 'MARKER-cart-' + count };
    orders.push(order);
    if (BUG === 'twice' && orders.length === 9) orders.push(order);
    // No step captures these, and no client receives the last one.
    const [inBody, inHeader, unsent] = ['a', 'bb', 'c'].map((kind) => 'MARKER' + 'x7Q'.repeat(8) + kind + (1e4 + count));
    console.log(inBody, inHeader, unsent);
    response.setHeader('x-auth-token', inHeader);
    response.setHeader('set-cookie', ['cart=' + order.cart, 'last=' + order.id]);
    reply(200, { ...order, accounts: [{ token: inBody }] });
  });
}).listen(3000);`;

const NODE = `
    node:
      program: ./server.js
      count: 1
      ports: [3000]
      environment: { PASSWORD: "\${PASSWORD}", BUG: "{options.bug}" }
    options: [{ name: bug, default: none }, { name: token, default: none }]`;

const CONFIG = `systems:
  shop:${NODE}
    session:
      steps:
        - { post: /login, form: { password: "\${PASSWORD}" }, capture: { token: $.token } }
      headers: { Authorization: "Bearer {token}" }
    actions:
      order: { post: /orders, body: { id: "{id}" }, capture: { cart: $.cart } }
    checks:
      ids: { exactlyOnce: order, get: /orders, value: "$[*].id", within: 1s }
      carts: { exactlyOnce: order, by: cart, get: /orders, value: "$[*].cart", within: 1s }
  till:${NODE}
    actions:
      order: { post: /orders, headers: &auth { Authorization: "Bearer \${TOKEN}" }, body: { id: "{id}" } }
    checks:
      kept: { exactlyOnce: order, get: /orders, headers: *auth, value: "$[*].id", within: 1s }
  mapped:${NODE}
    client:
      http:
        headers: *auth
        set:
          add: { post: "/orders/{key}", body: { id: "{value}" } }
          read: { get: "/orders/{key}", value: "$[*].id" }
`;

const QUICK = '--nemesis none --time-limit 1s --rate 40 --seed 1';

/** Returns a function that runs a command, and searches its output and all stored files. */
function project() {
  const folder = projectWith({
    'ordeal.yaml': CONFIG,
    'server.js': SERVER,
    'package.json': '{}',
    'runs/.keep': '',
  });
  // In the process runtime, a server does not run as root.
  chmodSync(folder, 0o755);
  return async (command: string, exitCode: number, env: Record<string, string> = ENV) => {
    const finished = await startOrdeal(command.split(' '), env, folder);
    const output = finished.stdout + finished.stderr;
    expect(finished.exitCode, output).toBe(exitCode);
    const files = readdirSync(join(folder, 'runs'), { recursive: true, encoding: 'utf8' })
      .map((name) => join(folder, 'runs', name))
      .filter((path) => statSync(path).isFile())
      .map((path) => readFileSync(path, 'utf8'))
      .join('\n');
    expect(/MARKER.{0,80}/.exec(output + files)?.[0]).toBeUndefined();
    return { output, files, stdout: finished.stdout };
  };
}

async function hidesSession(runtime: string, bug: string, exitCode: number) {
  const ordeal = project();
  const { files } = await ordeal(
    `run shop --runtime ${runtime} ${QUICK} --option bug=${bug}`,
    exitCode,
  );
  expect(files).toMatch(/new \[redacted-\d+\] \[redacted-\d+\]/);
  expect(files).toContain(': needs PASSWORD; npx');
  const { output } = await ordeal('check runs/latest', exitCode, {});
  expect(output).not.toContain('before the secrets');
  return ordeal;
}

it('hides the password, tokens and cookies of a real run, which stays valid', async () => {
  await hidesSession('process', 'none', 0);
});

it('hides them in a simulated failure, which stays invalid and replays exactly', async () => {
  const ordeal = await hidesSession('sim', 'twice', 1);
  expect((await ordeal('replay latest', 1)).output).not.toMatch(/differ|not deterministic/);
});

it('takes a token from the environment, and warns about one in an option', async () => {
  const { stdout, output } = await project()(
    `run till --runtime sim ${QUICK} --option token=visible --json`,
    0,
    { ...ENV, PASSWORD: '1000' },
  );
  expect(output).toContain('--option token is stored with the run');
  expect(output).toContain('the value of PASSWORD is shorter than 6 characters');
  const { repeat } = JSON.parse(stdout);
  expect(repeat).toMatch(/^: needs PASSWORD TOKEN; /);
  const shell = spawnSync('sh', ['-c', `npx() { echo "$@"; }; ${repeat}`], { encoding: 'utf8' });
  expect(shell.stdout).toMatch(/^--no ordeal run till /);
});

it('reports an unset variable with its line', async () => {
  const { output } = await project()('validate shop', 254, {});
  expect(output).toMatch(/ordeal.yaml:7:\d+: the environment variable PASSWORD is not set/);
});

nightlyTest('hides the variables of an HTTP mapping', async () => {
  const { files } = await project()(`run mapped --keys 1 --runtime sim ${QUICK} --messages`, 0);
  expect(files).toContain('Bearer [redacted-2]');
});

nightlyTest('hides a password in the errors of a failed start and a failed login', async () => {
  for (const bug of ['start', 'login']) {
    const { output } = await project()(`run shop --runtime sim ${QUICK} --option bug=${bug}`, 254);
    expect(output).toContain('[redacted-1');
  }
});
