// Injects each kind of call fault into a simulated application, with and without the matching bug.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { nightlyRows, nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';

const LONG = { timeout: 300_000 };
const PUSH = { to: 'redis', name: 'RPUSH orders' };
const STORE = { to: 'peer', name: 'POST /store' };
const QUOTE = { to: 'peer', name: 'POST /quote' };

async function run(effect, route, call, isFlawed) {
  const service = {
    image: 'node:20',
    command: 'node /app/app.mjs',
    expose: [3000],
    volumes: ['.:/app:ro'],
    restart: 'always',
    environment: { FLAWED: String(isFlawed) },
  };
  const services = { app: service, peer: service, redis: { image: 'redis:7', expose: [6379] } };
  const retries = route === 'deduplicate' ? 1 : 0;
  const app = {
    compose: './compose.yaml',
    nodes: Object.keys(services),
    clientServices: ['app'],
    recoverWithin: '5s',
    actions: { order: { post: `/${route}`, body: { id: '{id}' }, retries } },
    checks: { once: { exactlyOnce: 'order', redis: 'LRANGE orders 0 -1', within: '1s' } },
  };
  const folder = projectWith({
    'compose.yaml': JSON.stringify({ services }),
    'ordeal.yaml': JSON.stringify({ systems: { app } }),
  });
  cpSync(join(import.meta.dirname, 'fixtures/call-faults'), folder, { recursive: true });
  const point = {
    kind: 'calls',
    id: 'p',
    phase: 'action',
    call: { from: 'app', ...call },
    path: [],
  };
  const plan = [{ id: 'f1', kind: 'point', at: 1, until: 5_000, params: { point, effect } }];
  const words = ['run', '--runtime', 'sim', '--seed', '1', '--plan', JSON.stringify(plan)];
  const { stdout, stderr } = await startOrdeal(words, {}, folder);
  expect(stdout, stderr).not.toBe('');
  const { verdict, faults } = JSON.parse(
    readFileSync(join(folder, 'runs/latest/results.json'), 'utf8'),
  );
  return { verdict, stdout, measurements: faults[0]?.evidence.measurements };
}

describe('a fault at a call', () => {
  it.each([
    ['late-reply', 'timeout', PUSH, { reaction: 'timeout' }],
    ['repeated-loss', 'pool', PUSH, { times: 25 }],
    ...nightlyRows(
      ['clean-close', 'resend', PUSH, {}],
      ['error-500', 'gateway', STORE, {}],
      ['error-504', 'gateway', STORE, {}],
      ['partial-reply', 'pipeline', PUSH, {}],
      ['early-retry', 'deduplicate', STORE, { retried: true }],
      ['idle-drop', 'transaction', QUOTE, {}],
      ['repeated-error', 'pool', PUSH, { times: 25 }],
      ['outage', 'reconnect', PUSH, { connections: 1, refused: 10 }],
      ['read-only', 'failover', PUSH, { connections: 1, refused: 3 }],
    ),
  ])('%s fails only the flawed route %s', LONG, async (effect, route, call, measurements) => {
    const correct = await run(effect, route, call, false);
    expect(correct, correct.stdout).toMatchObject({ verdict: 'valid', measurements });
    const flawed = await run(effect, route, call, true);
    expect(flawed.verdict, flawed.stdout).toBe('invalid');
  });

  nightlyTest('ends if its caller has no timeout', LONG, async () => {
    const { verdict, measurements, stdout } = await run('late-reply', 'store', PUSH, false);
    expect([verdict, measurements.reaction], stdout).toEqual(['valid', 'none']);
  });

  for (const effect of ['outage', 'repeated-loss']) {
    nightlyTest(`${effect} allows a service to exit and restart`, LONG, async () => {
      const { verdict, stdout } = await run(effect, 'exit', PUSH, false);
      expect(verdict, stdout).toBe('valid');
    });
  }

  for (const effect of ['early-retry', 'idle-drop', 'partial-reply']) {
    nightlyTest(`${effect} does not pass where it can have no effect`, LONG, async () => {
      const { verdict, stdout } = await run(effect, 'store', PUSH, false);
      expect([verdict, stdout]).toEqual(['unknown', expect.stringContaining('was not injected')]);
    });
  }
});
