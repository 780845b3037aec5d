// Errors of a custom `status()`, and its time limit, in simulated runs.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadConfig } from '../../../src/config/load-config.ts';
import { healthClient } from '../../../src/run/clients/health-client.ts';
import { runCommand } from '../../support/command-line.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Its node replies after 600 ms. */
function run(fields: string) {
  const folder = temporaryFolder('status');
  const config = join(folder, 'ordeal.config.mjs');
  writeFileSync(
    config,
    `const create = (env) => ({
      start() {},
      receive({ src, body }) {
        env.clock.setTimer(600, () => env.send(src, { type: 'ok', in_reply_to: body.msg_id }));
      },
    });
    const node = { module: import.meta.url, create };
    export default { systems: [{ name: 'store', nodes: 1, node, ${fields} }] };`,
  );
  const words = 'run --runtime sim --seed 1 --time-limit 3s --nemesis none'.split(' ');
  return runCommand([...words, '--config', config, '--out', folder]);
}

const ASKS = "status: async (node) => ({ role: (await node.request({ type: 'status' })).type })";

it('an error that status() throws is shown, with its cause', async () => {
  const thrown = "new Error('login failed', { cause: new Error('wrong password') })";
  const { failure } = await run(`status() { throw ${thrown}; }`);
  expect(failure?.message).toContain('status() of n1 failed: login failed (wrong password)');
});

it('a status() that exceeds the default limit is reported as too slow', async () => {
  const { failure } = await run(ASKS);
  expect(failure?.message).toContain('status() of n1 failed: it took longer than 0.4 s');
  expect(failure?.hint).toContain('statusTimeoutMs');
});

it('statusTimeoutMs raises the limit', async () => {
  const { failure, text } = await run(`${ASKS}, statusTimeoutMs: 1000`);
  expect(failure).toBeNull();
  expect(text).toMatch(/\bvalid\b/i);
});

it('ordeal.yaml sets the limit too', async () => {
  const path = join(temporaryFolder('status'), 'ordeal.yaml');
  const compose = { services: { kv: { image: 'kv:1', expose: [8080] } } };
  writeFileSync(path, JSON.stringify({ systems: { store: { compose, statusTimeoutMs: 1500 } } }));
  expect((await loadConfig(path)).systems.get('store')?.statusTimeoutMs).toBe(1500);
});

it('a failed health operation includes the error', async () => {
  const monitor = { poll: async () => new Map(), errors: new Map([['n2', 'login failed']]) };
  const nodes = ['n1', 'n2'];
  const client = healthClient({ monitor, nodes, asks: () => undefined, showsErrors: true });
  expect((await client.invoke()).error.text).toBe('no answer from n1, n2 (login failed)');
});
