// Responses and placeholders that must not lead to a wrong verdict.

import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { startOrdeal } from './support/ordeal.ts';

async function run(system, { count = 1, environment = {}, faults = ['--nemesis', 'none'] } = {}) {
  const folder = temporaryFolder('requests');
  cpSync(join(root, 'test/fixtures/requests'), folder, { recursive: true });
  const node = { program: './server.mjs', count, ports: [8080], environment };
  writeFileSync(join(folder, 'package.json'), '{}');
  writeFileSync(join(folder, 'ordeal.yaml'), stringify({ systems: { app: { ...system, node } } }));
  const words = 'run --runtime sim --time-limit 2s --rate 30 --seed 1'.split(' ');
  const { exitCode, stdout, stderr } = await startOrdeal([...words, ...faults], {}, folder);
  return [exitCode, stdout + stderr];
}

const registers = (fail) => ({
  client: {
    http: {
      register: {
        read: { get: '/kv/{key}', value: '$.value' },
        write: { put: '/kv/{key}/{value}', fail },
      },
    },
  },
});
const orders = {
  actions: { order: { post: '/orders/{id}', fail: 500 } },
  checks: {
    kept: { exactlyOnce: 'order', get: '/orders', within: '1s' },
    refused: { notIfFailed: 'order', get: '/orders', within: '1s' },
  },
};

it('the body of a rejection in a server error is indeterminate', async () => {
  expect(await run(registers({ '$.ok': false }))).toEqual([0, expect.stringMatching(/^valid/)]);
});

it('warnings in the errors of a REST reply acknowledge an action', async () => {
  const system = { ...orders, checks: { kept: orders.checks.kept } };
  expect(await run(system)).toEqual([0, expect.stringMatching(/^valid/)]);
});

it.each([
  ['/pay', '/overdrafts/{wallet.number}', 1, /never-overdrawn/],
  [
    '/pay',
    '/overdrafts/{wallet.id}',
    254,
    /ordeal.yaml:12:.*\{wallet.id\} has no value.*\{ number \}/,
  ],
  ['/pay/{wallet.id}', '/overdrafts/7', 254, /ordeal.yaml:9:.*\{wallet.id\} has no value/],
])('the placeholders in %s and %s give exit code %d', async (post, get, exitCode, text) => {
  const system = {
    setup: [{ post: '/wallets', capture: { wallet: '$.wallet' } }],
    actions: { pay: { post } },
    checks: { 'never-overdrawn': { noRows: 'always', get } },
  };
  expect(await run(system)).toEqual([exitCode, expect.stringMatching(text)]);
});

describe('an injected 500 that a gateway relays', () => {
  const params = {
    links: [{ from: 'n1', to: 'n2' }],
    errors: [{ status: 500, when: 'after' }],
    percent: 100,
  };
  const faults = [
    '--plan',
    JSON.stringify([{ id: 'f1', kind: 'http', at: 300, until: 1_500, params }]),
  ];
  const behindGateway = (system, more = {}) =>
    run(system, { count: 2, environment: { GATEWAY: '{id}', ...more }, faults });

  it.each([
    ['a step', orders],
    ['a mapping', registers(500)],
  ])('is inconclusive for %s that lists it in fail', async (_, system) => {
    expect(await behindGateway(system)).toEqual([
      2,
      expect.stringMatching(/remove\s+500\s+from\s+fail/),
    ]);
  });

  it('hides no other violation', async () => {
    expect(await behindGateway(orders, { FORGETS: '1' })).toEqual([
      1,
      expect.stringMatching(/had no\s+effect/),
    ]);
  });
});
