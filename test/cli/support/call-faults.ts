// Runs a simulated application with one fault at a call.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { projectWith } from '../../support/project-files.ts';
import { startOrdeal } from './ordeal.ts';

export const LONG = { timeout: 300_000 };
export const PUSH = { to: 'redis', name: 'RPUSH orders' };
export const STORE = { to: 'peer', name: 'POST /store' };
export const QUOTE = { to: 'peer', name: 'POST /quote' };

export async function run(effect, route, call, isFlawed, params = {}) {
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
  cpSync(join(import.meta.dirname, '../fixtures/call-faults'), folder, { recursive: true });
  const point = {
    kind: 'calls',
    id: 'p',
    phase: 'action',
    call: { from: 'app', ...call },
    path: [],
  };
  const plan = [
    { id: 'f1', kind: 'point', at: 1, until: 5_000, params: { point, effect, ...params } },
  ];
  const words = ['run', '--runtime', 'sim', '--seed', '1', '--plan', JSON.stringify(plan)];
  const { stdout, stderr } = await startOrdeal(words, {}, folder);
  expect(stdout, stderr).not.toBe('');
  const { verdict, faults } = JSON.parse(
    readFileSync(join(folder, 'runs/latest/results.json'), 'utf8'),
  );
  return { verdict, stdout, measurements: faults[0]?.evidence.measurements };
}

export async function expectOnlyFlawedToFail(effect, route, call, measurements) {
  const correct = await run(effect, route, call, false);
  expect(correct, correct.stdout).toMatchObject({ verdict: 'valid', measurements });
  const flawed = await run(effect, route, call, true);
  expect(flawed.verdict, flawed.stdout).toBe('invalid');
}
