// What `ordeal validate` reports for small simulated servers.

import { mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { startOrdeal } from './support/ordeal.ts';

const SETS_IN_MEMORY = `
const sets = {};
require('node:http').createServer((request, response) => {
  const [, key, value] = request.url.split('/');
  if (value) (sets[key] ??= []).push(Number(value));
  response.end(JSON.stringify(sets[key] ?? []));
}).listen(3000);`;

const DURABLE_REGISTERS = `
const fs = require('node:fs');
process.chdir(process.env.DATA);
const directory = fs.openSync('.');
fs.fsyncSync(directory);
const registers = fs.existsSync('state') ? JSON.parse(fs.readFileSync('state')) : {};
require('node:http').createServer((request, response) => {
  const [, key, value] = request.url.split('/');
  if (value) {
    registers[key] = value;
    fs.writeFileSync('next', JSON.stringify(registers), { flush: true });
    fs.renameSync('next', 'state');
    fs.fsyncSync(directory);
  }
  response.end(registers[key] ?? 'null');
}).listen(3000);`;

const [read, write] = [{ get: '/{key}' }, { put: '/{key}/{value}' }];

/** The registers, with an error status for the requests that match a condition. */
const failing = (condition: string, status: number): string =>
  DURABLE_REGISTERS.replace(
    '  const [, key',
    `if (${condition}) return response.writeHead(${status}).end('no');\n$&`,
  );

function project(server: string, http: object, settings: object = {}): string {
  const node = { program: './server.js', count: 1, ports: [3000], environment: { DATA: '{data}' } };
  return projectWith({
    'package.json': '{}',
    'server.js': server,
    'ordeal.yaml': JSON.stringify({ systems: { store: { node, client: { http }, ...settings } } }),
  });
}

const ordeal = (line: string, folder: string) =>
  startOrdeal(`${line} --runtime sim --seed 1`.split(' '), {}, folder);
const validate = (server: string, http: object) => ordeal('validate', project(server, http));

it('fails on a violation, and prints the command that explains it', async () => {
  const { exitCode, stdout } = await validate(SETS_IN_MEMORY, {
    set: { read, add: write },
  });
  expect(stdout).toMatch(/wrong +violation +set/);
  expect(exitCode).toBe(1);
  const [, directory] = /^Files: (.+)/m.exec(stdout);
  expect(stdout).toContain(`ordeal explain ${directory}`);
});

it('accepts a client without an optional operation', async () => {
  const { exitCode, stdout } = await validate(DURABLE_REGISTERS, { register: { read, write } });
  expect(stdout).toMatch(/left out +register\.cas/);
  expect(exitCode, stdout).toBe(0);
});

it.each([
  ['a rejected read', 400, { read: { get: '/bad/{key}?token=hunter2&all=1' }, write }, 'read'],
  [
    'a write that the server cannot process',
    500,
    { read, write: { put: '/bad/{key}/{value}' } },
    'write',
  ],
])('stops before any fault for %s', async (_, status, register, f) => {
  const folder = project(failing("request.url.startsWith('/bad')", status), { register });
  const { exitCode, stdout, stderr } = await ordeal('validate', folder);
  const request = f === 'read' ? 'GET /bad/k\\d+\\?token=\\*{3}&all=1' : 'PUT /bad/k\\d+/\\d+';
  const exchange = `${request} returned status ${status}: no`;
  expect(exitCode, stdout).toBe(1);
  expect(stdout).toMatch(new RegExp(`wrong +register.${f} +never succeeded.*\\n.*${exchange}`));
  expect(stdout.match(/^wrong +\S+/gm)).toEqual([`wrong    register.${f}`, 'wrong    rehearsal']);
  expect(stderr).toMatch(new RegExp(`the faults wait up to .*${exchange}`));
  const [, directory] = /^Files: (.+)/m.exec(stdout);
  expect(readFileSync(join(folder, directory, 'history.jsonl'), 'utf8')).not.toMatch(
    /nemesis|hunter2/,
  );
  const run = await ordeal('run --nemesis none --time-limit 3s', folder);
  expect(run.stdout).toMatch(new RegExp(`no ${f} succeeded.*${exchange}`));
});

it.each([
  [404, 45],
  [503, 40],
])(
  'waits for reads that get status %i for %i s, in a run that replays',
  async (status, seconds) => {
    const isEarly = `request.method === 'GET' && process.uptime() < ${seconds} && !fs.existsSync('warm')`;
    const server = failing(isEarly, status).replace(
      'listen(3000);',
      `$& setTimeout(() => fs.writeFileSync('warm', '', { flush: true }) ?? fs.fsyncSync(directory), ${seconds}e3);`,
    );
    const folder = project(server, { register: { read, write } });
    const { exitCode, stdout } = await ordeal('validate', folder);
    expect(exitCode, stdout).toBe(0);
    expect(stdout).toMatch(/works +fault kill/);
    const [, directory] = /^Files: (.+)/m.exec(stdout);
    const plan = JSON.parse(readFileSync(join(folder, directory, 'plan.json'), 'utf8'));
    expect(plan[0].at).toBeGreaterThan((seconds - 1) * 1_000);
    const replay = await startOrdeal(['replay', directory], {}, folder);
    expect(replay.stdout).toMatch(/^same .* byte for byte/m);
  },
);

it('blames neither the final reads nor nondeterminism for a run that it ended early', async () => {
  const saga = {
    order: { post: '/order', body: '{value}' },
    look: { get: '/{place}' },
    outcomes: { get: '/outcomes' },
  };
  const folder = project(failing('true', 400), { saga });
  const { stdout } = await ordeal('validate', folder);
  expect(stdout).toMatch(/left out +saga\.outcomes +the run ended before/);
  const [, directory] = /^Files: (.+)/m.exec(stdout);
  const replay = await startOrdeal(['replay', directory], {}, folder);
  expect(replay.stdout).toContain('validate ended the stored run before its faults');
});

it('replays a run of a release that did not record the requests of errors', async () => {
  const folder = project(failing("request.method === 'GET'", 500), { register: { read, write } });
  await ordeal('run --nemesis none --time-limit 1s', folder);
  const path = join(folder, 'runs/latest/history.jsonl');
  const [directory, history] = [realpathSync(dirname(path)), readFileSync(path, 'utf8')];
  const replay = async (pattern: RegExp, replacement: string) => {
    expect(history).toMatch(pattern);
    writeFileSync(join(directory, 'history.jsonl'), history.replace(pattern, replacement));
    return (await startOrdeal(['replay', directory], {}, folder)).stdout;
  };
  expect(await replay(/,"notes":\{"request":"[^"]*"\}/g, '')).toMatch(/^same /m);
  expect(await replay(/"GET \//, '"GET /other/')).toMatch(/^not the same /m);
});

it('shows no variable and no random text in the path of a request', async () => {
  const get = `/bad/x8Kq2mZp7Lw3/\${AREA:-eu}/{key}?pin=\${PIN}`;
  const folder = project(failing("request.method === 'GET'", 400), {
    register: { read: { get }, write },
  });
  writeFileSync(join(folder, '.env'), 'PIN=48151623');
  const { stdout } = await ordeal('run --nemesis none --time-limit 1s', folder);
  expect(stdout).toMatch(/GET \/bad\/\*{3}\/eu\/k\d+\?pin=\*{3} returned/);
  const history = readFileSync(join(folder, 'runs/latest/history.jsonl'), 'utf8');
  expect(history).not.toMatch(/x8Kq2mZp7Lw3|pin=48151623/);
});

it('does not wait for an operation that gets regular refusals', async () => {
  const cas = { post: '/{key}/{from}/{to}', fail: 409 };
  const server = failing("request.method === 'POST'", 409);
  const { stdout, stderr } = await validate(server, { register: { read, write, cas } });
  expect(stderr).not.toContain('the faults wait');
  expect(stdout).toMatch(/works +fault kill/);
});

it('explains an unavailable fault in the terminal only if the config requests it', async () => {
  const http = { register: { read, write } };
  const folder = project(DURABLE_REGISTERS, http, { nemesis: ['kill', 'upgrade'] });
  const { stdout } = await ordeal('validate', folder);
  expect(stdout).toMatch(/left out +other faults +not available here: membership \(/);
  const [, page] = /refused +fault upgrade .*\n.*\(see (\S+)\)/.exec(stdout);
  expect(readFileSync(resolve(folder, page), 'utf8')).toContain('versions');
  const { findings } = JSON.parse((await ordeal('validate --json', folder)).stdout);
  expect(findings.filter(({ state }) => state === 'refused')).toMatchObject([
    { what: 'fault membership', hint: expect.stringContaining('(see docs/reference/changes.md)') },
    { what: 'fault upgrade', nemesis: 'upgrade' },
  ]);
});

it.each([
  ['node_modules/ordeal/docs/reference/business-rules.md', 'node_modules/ordeal/'],
  ['docs/reference/business-rules.md', ''],
])('an error names a page by a path that exists, in a project with %s', async (file, prefix) => {
  const folder = project('', {}, { client: undefined, actions: { order: { post: '/{id}' } } });
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), '');
  const { stderr } = await ordeal('validate', folder);
  expect(stderr).toContain(`see ${prefix}docs/reference/business-rules.md`);
});
