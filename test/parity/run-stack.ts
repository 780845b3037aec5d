// Writes a stack as a project, and runs it through the command line.

import { chmodSync } from 'node:fs';
import { expect } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { projectWith } from '../support/project-files.ts';
import type { Stack } from './stacks.ts';

const PRELUDE = `
import fs from 'node:fs';
import http from 'node:http';
import { json } from 'node:stream/consumers';
const { DATA } = process.env;
const serve = (add, list) => http.createServer(async (request, response) => {
  try {
    response.end(JSON.stringify((request.method === 'POST' ? await add(await json(request)) : await list()) ?? {}));
  } catch (error) {
    console.error(error);
    response.writeHead(500).end('{}');
  }
}).listen(3000);
const post = (host, body) => new Promise((resolve, reject) =>
  http.request({ host, port: 3000, method: 'POST', agent: false }, (response) => resolve(void response.resume()))
    .on('error', reject).end(JSON.stringify(body)));
`;

const LOCAL = {
  node: { program: 'app.js', count: 1, ports: [3000], environment: { DATA: '{data}' } },
};

interface Setup {
  /** An image with Node.js. */
  readonly image?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly flags?: readonly string[];
}

function composed({ store, services = {}, networks, without }: Stack, image: string) {
  const nodes = store === undefined ? ['app'] : ['app', 'store'];
  const programs = nodes.map((name) => [
    name,
    {
      ...{ image, working_dir: '/app', entrypoint: ['node', `${name}.js`], expose: [3000] },
      environment: { DATA: '/data' },
      volumes: name === 'app' ? ['.:/app', 'data:/data'] : ['.:/app'],
      ...services[name],
    },
  ]);
  const all = { ...services, ...Object.fromEntries(programs) };
  return {
    compose: { services: all, networks, volumes: { data: null } },
    nodes,
    clientServices: ['app'],
    without,
  };
}

export function runStack(
  stack: Stack,
  runtime: string,
  { image = 'node:22', env = {}, flags = [] }: Setup = {},
) {
  const isLocal = runtime === 'process' && stack.services === undefined;
  const service = isLocal ? undefined : (stack.reader ?? 'app');
  const system = {
    ...(isLocal ? LOCAL : composed(stack, image)),
    actions: { add: { post: '/', body: { id: '{id}' } } },
    checks: { kept: { exactlyOnce: 'add', service, get: '/', within: '3s' } },
  };
  const folder = projectWith({
    'ordeal.yaml': JSON.stringify({ systems: { parity: system } }),
    'package.json': '{"type": "module"}',
    'app.js': PRELUDE + stack.app,
    'store.js': PRELUDE + (stack.store ?? ''),
  });
  // Local processes do not run as root.
  chmodSync(folder, 0o755);
  const [kind, node = ''] = stack.fault ?? [];
  const fault = {
    id: 'f1',
    kind,
    at: 800,
    until: 1_200,
    targets: { select: 'nodes', nodes: [isLocal ? 'n1' : node] },
  };
  const faults = kind === undefined ? ['--nemesis', 'none'] : ['--plan', JSON.stringify([fault])];
  const words = `run --runtime ${runtime} --seed 1 --time-limit ${kind ? 4 : 2}s --rate 20 --json`;
  return startOrdeal([...words.split(' '), ...faults, ...flags], env, folder);
}

export async function expectVerdict(stack: Stack, runtime: string, setup?: Setup): Promise<void> {
  const { exitCode, stdout, stderr } = await runStack(stack, runtime, setup);
  expect(exitCode, stderr + stdout).toBe(stack.verdict === 'valid' ? 0 : 1);
  expect(JSON.parse(stdout).results.checkers.kept.verdict).toBe(stack.verdict);
}
