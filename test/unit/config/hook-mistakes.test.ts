// A mistake in a hook ends the run. An error that a server can cause does not.

import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { expect, it } from 'vitest';
import { registryOf } from '../../../src/config/load-config.ts';
import { image } from '../../../src/library/ordeal.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';

const path = join(temporaryFolder('hooks'), 'ordeal.config.js');
const { signal } = new AbortController();
const MEMBERSHIP = 'membership: { members() {}, add() {}, remove() {}, HOOK }';
const NEMESIS = "nemeses: [{ name: 'x', inject() {}, HOOK }]";
/** The place of each hook in a definition, and how a run calls it. */
const HOOKS = {
  status: ['HOOK', (system, access) => system.status(access, 400)],
  setup: ['HOOK', (system, access) => system.setup(access, signal)],
  clock: ['HOOK', (system, access) => system.wallClock(access)],
  run: [
    "maintenance: [{ name: 'x', HOOK }]",
    (system, access) => system.maintenance[0].run(access, signal),
  ],
  members: [MEMBERSHIP, (system, access) => system.membership.members(access, signal)],
  add: [MEMBERSHIP, (system, access) => system.membership.add(access, 'n2', signal)],
  inject: [NEMESIS, (system, access) => system.faults[0].inject(access, null, signal)],
  heal: [NEMESIS, (system, access) => system.faults[0].heal(access, null, signal)],
  evidence: [NEMESIS, (system, access) => system.faults[0].evidence(access, null, signal)],
};

/** Calls a failing hook on n1. Returns the message with which it ends the run, or null. */
async function mistakeOf(hook: string, expression: string): Promise<string | null> {
  const [template, call] = HOOKS[hook];
  const text = `({ name: 'store',\n${template.replace('HOOK', `${hook}: (node) => (${expression})`)} })`;
  const node = ({ id }) => ({
    run: image('store'),
    ports: { client: 80, peers: 81, ...(id === 'n2' && { admin: 82 }) },
  });
  const definition = { node, ...runInThisContext(text, path) };
  const system = registryOf({ systems: [definition] }, { path, text }).systems.get('store');
  let message = null;
  const access = {
    ...{ node: 'n1', nodes: ['n1', 'n2'], options: {}, clock: createVirtualClock() },
    endpoint: async () => ({ host: '127.0.0.1', port: 80 }),
    giveUp(error) {
      message = error.message;
    },
  };
  await expect(call(system, access)).rejects.toThrow();
  return message;
}

it.each(Object.keys(HOOKS))('a ReferenceError in %s names the hook and its line', async (hook) => {
  expect(await mistakeOf(hook, 'typo')).toMatch(
    new RegExp(`config.js:2:\\d+: store: .*${hook}\\(\\) threw an error: typo is not defined`),
  );
});

it.each([
  ['status', "node.url('peers')", "'peers' is reserved"],
  ['status', "node.url('admin')", "n1 has no port 'admin'"],
  ['run', "node.url('clint')", "n1 has no port 'clint'"],
  ['status', "node.url('client', 'n9')", "unknown node 'n9'"],
  ['status', "node.urll('client')", 'node.urll is not a function'],
  ['run', "node.exec('ls -l')", 'expected a list of words'],
  ['status', "'leader'", 'invalid result'],
  ['status', '{ role: 7 }', 'invalid result'],
  ['clock', "'2026-01-01'", 'invalid result'],
  ['clock', 'new Date()', 'invalid result'],
  ['members', "[{ name: 'n1' }]", 'invalid result'],
])('%s: %s is a mistake', async (hook, expression, message) => {
  expect(await mistakeOf(hook, expression)).toContain(message);
});

it.each([
  ['status', "JSON.parse('{}').raft.state"],
  ['status', "JSON.parse('{}').map(String)"],
  ['status', "JSON.parse('starting')"],
  ['status', "node.url('client', JSON.parse('{}').leader ?? 'none')"],
  ['status', 'false'],
  ['status', "'starting'"],
  ['clock', "'not ready'"],
  ['members', "'no leader'"],
  ['status', "{ role: 'follower', leader: 0 }"],
  ['clock', 'undefined'],
  ['members', '[]'],
  ['members', "['n1', '']"],
  ['members', "['n1', 'unstarted']"],
  ['run', "node.url('admin')"],
])('%s: %s may depend on the server', async (hook, expression) => {
  expect(await mistakeOf(hook, expression)).toBeNull();
});
