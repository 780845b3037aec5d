// The client of business rules against an HTTP server that gives scripted replies.

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';
import { readRules } from '../../src/config/rules/read-rules.ts';
import { programTargets } from '../../src/config/rules/targets.ts';
import { LocatedFile } from '../../src/yaml/located-file.ts';
import { LocatedValue } from '../../src/yaml/located-value.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const reply = (status, body, headers) => (response) =>
  response.writeHead(status, headers).end(typeof body === 'string' ? body : JSON.stringify(body));

/** A reply is a function of the response, a status, or a body. The node `down` refuses connections. */
export async function rulesClient({
  action = { post: '/{id}' },
  check = () => true,
  nodes = ['up'],
  trial = [],
  ...fields
}) {
  let replies = [...trial];
  const received = [];
  const server = createServer(async (request, response) => {
    received.push({ url: request.url, headers: request.headers, body: await text(request) });
    const next = replies.length > 1 ? replies.shift() : replies[0];
    if (typeof next === 'function') next(response);
    else (typeof next === 'number' ? reply(next, '') : reply(200, next))(response);
  });
  const closed = createServer();
  for (const each of [server, closed]) await once(each.listen(0, '127.0.0.1'), 'listening');
  const ports = { up: server.address().port, down: closed.address().port };
  closed.close();
  onTestFinished(() => server.close().closeAllConnections());

  const { signal } = new AbortController();
  const secrets = [];
  const cluster = {
    home: nodes[0],
    nodes,
    options: {},
    addresses: { up: { http: {} } },
    url: (_, node) => `http://127.0.0.1:${ports[node]}`,
    conceal: (value) => secrets.push(value),
    redact: String,
    async exec([program, ...args], _node, onStderr) {
      const env = { PATH: process.env.PATH, OWN: 'of the service' };
      const { stdout, stderr } = await promisify(execFile)(program, args, { env });
      onStderr(stderr);
      return stdout;
    },
  };
  const folder = temporaryFolder('steps');
  const system = { actions: { act: action }, checks: { rule: check }, ...fields };
  const at = new LocatedValue(new LocatedFile('ordeal.yaml', '{}'), system, ['app']);
  const { client } = readRules(at, folder, () => programTargets('app', [80]));
  await client.setup(cluster, signal);
  const links = { ...cluster, process: 0, run: { signal }, inspect: async () => cluster };
  let opened = await client(links);
  const call = (f, argument, script) => {
    replies = [...script];
    received.length = 0;
    return opened['app-rules'][f](argument, { signal, timeoutMs: 120_000 });
  };
  return {
    received,
    secrets,
    folder,
    address: { host: '127.0.0.1', port: ports.up },
    act: (script = [200], values = {}) => call('act', { id: 7, ...values }, script),
    observe: (...script) => call('observe', 'rule', script),
    observeFinally: (...script) => call('observe-final', 'rule', script),
    async replace() {
      opened.close();
      opened = await client(links);
    },
  };
}
