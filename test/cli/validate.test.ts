// What `ordeal validate` reports for small simulated servers.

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

async function validate(server: string, http: object) {
  const node = { program: './server.js', count: 1, ports: [3000], environment: { DATA: '{data}' } };
  const folder = projectWith({
    'package.json': '{}',
    'server.js': server,
    'ordeal.yaml': JSON.stringify({ systems: { store: { node, client: { http } } } }),
  });
  const words = 'validate --runtime sim --seed 1'.split(' ');
  const { exitCode, stdout } = await startOrdeal(words, {}, folder);
  return { exitCode, stdout };
}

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
