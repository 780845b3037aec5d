// Runs against a program that requires TLS, a client certificate and a token.

import { chmodSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createAuthority } from '../support/certificates.ts';
import { projectWith } from '../support/project-files.ts';
import { startOrdeal } from './support/ordeal.ts';

const LONG = { timeout: 120_000 };
const TOKEN = 'marker-of-the-token';
const { ca, issue } = createAuthority();
const client = issue();

const SERVER = `import { createServer } from 'node:https';
const options = ${JSON.stringify({ ca, requestCert: true, ...issue({ hosts: ['n1'] }) })};
const ids = [];
createServer(options, ({ url, method, headers }, response) => {
  console.log(headers.authorization);
  if (url !== '/up' && headers.authorization !== 'Bearer ${TOKEN}') response.writeHead(401);
  else if (method === 'POST') ids.push(url.slice(1));
  response.end(JSON.stringify(ids));
}).listen(8443, process.argv[2]);`;

const CONFIG = `systems:
  app:
    node: { program: server.mjs, count: 1, ports: [8443], args: ["{host}"] }
    http:
      tls: { ca: "\${CA}", cert: client.crt, key: client.key }
      headers: { Authorization: "Bearer \${TOKEN}" }
    ready: { http: /up }
    actions: { add: { post: "/{id}" } }
    checks: { once: { exactlyOnce: add, get: / } }`;

async function run(runtime: string, env = {}) {
  const folder = projectWith({
    'ordeal.yaml': CONFIG,
    'server.mjs': SERVER,
    'client.crt': client.cert,
    'client.key': client.key,
  });
  chmodSync(folder, 0o755);
  const words = `run --runtime ${runtime} --nemesis none --time-limit 2s --rate 30`.split(' ');
  const { exitCode, stdout, stderr } = await startOrdeal(words, { CA: ca, TOKEN, ...env }, folder);
  return { exitCode, output: stdout + stderr, runs: join(folder, 'runs') };
}

it('is valid, and stores neither the token nor the key', LONG, async () => {
  const { exitCode, output, runs } = await run('process');
  expect(exitCode, output).toBe(0);
  const stored = readdirSync(runs, { recursive: true })
    .map((name) => join(runs, name))
    .flatMap((path) => (statSync(path).isFile() ? readFileSync(path, 'utf8') : []))
    .join('');
  expect(stored).toContain('Bearer [redacted');
  for (const secret of [TOKEN, client.key.split('\n')[2]])
    expect(stored + output).not.toContain(secret);
});

it.each([
  ['not signed by a trusted CA', 'process', { CA: createAuthority('Other CA').ca }],
  ['refused the login', 'process', { TOKEN: 'another-token' }],
  ['the simulator has no TLS', 'sim', {}],
])('exits 254: %s', LONG, async (cause, runtime, env) => {
  const { exitCode, output } = await run(runtime, env);
  expect(exitCode, output).toBe(254);
  expect(output).toContain(cause);
  expect(output).not.toContain('startWithin');
});
