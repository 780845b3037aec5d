// A Compose application whose selectable flaws each need a fault at one particular call.

import { chmodSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { projectWith } from './project-files.ts';

const rows = (get) => ({ service: 'store', get, within: '2s' });

const CHECKS = {
  order: {
    mailed: { atLeastOnce: 'order', ...rows('/read/mails') },
    billed: { noRows: 'eventually', ...rows('/unbilled') },
  },
  pay: {
    'charged-once': { exactlyOnce: 'pay', ...rows('/read/charges') },
    refunded: { notIfFailed: 'pay', ...rows('/read/charges') },
  },
  rename: { copied: { noRows: 'eventually', ...rows('/stale') } },
  sell: { stock: { sum: 'unchanged', ...rows('/stock') } },
  tip: { tips: { sum: 'tip', ...rows('/count/tips') } },
};

export function sweptApp(FLAW, actions, { system = {}, image = 'node:20' } = {}) {
  const service = (name, port) => ({
    ...{ image, command: `node /app/${name}.mjs`, expose: [port], volumes: ['.:/app:ro'] },
    environment: { FLAW, MAILS: String(actions.includes('order')) },
  });
  const action = (name) => ({
    ...{ post: `/${name}`, body: { id: '{id}', plan: '{plan}' }, fail: 409 },
    values: { plan: { min: 1, max: 50 } },
  });
  const services = { app: service('app', 3000), store: service('store', 4000) };
  const app = {
    compose: './compose.yaml',
    nodes: ['app', 'store'],
    clientServices: ['app'],
    recoverWithin: '5s',
    actions: Object.fromEntries(actions.map((name) => [name, action(name)])),
    checks: Object.assign({}, ...actions.map((name) => CHECKS[name])),
    ...system,
  };
  const folder = projectWith({
    'compose.yaml': JSON.stringify({ services }),
    'ordeal.yaml': JSON.stringify({ systems: { app } }, null, 1),
  });
  cpSync(join(import.meta.dirname, '../cli/fixtures/swept-app'), folder, { recursive: true });
  chmodSync(folder, 0o755);
  return folder;
}
