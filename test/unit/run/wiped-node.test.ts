// Whole runs in which n1 restarts on an empty disk, and a majority suffices for `ready`.

import { beforeEach, expect, it, vi } from 'vitest';
import { registryOf } from '../../../src/config/load-config.ts';
import { defineSystem, image } from '../../../src/library/ordeal.ts';
import { Starvation } from '../../../src/run/recovery/starvation.ts';
import { FakeServers } from './support/fake-servers.ts';

// These runs are in virtual time, so a busy host must not excuse their failures.
beforeEach(() => {
  const paused = vi.spyOn(Starvation.prototype, 'paused').mockReturnValue();
  return () => paused.mockRestore();
});

const WIPE = {
  ...{ id: 'f1', kind: 'disk', at: 1_000, until: 2_000 },
  ...{ targets: { select: 'nodes', nodes: ['n1'] }, params: { type: 'wipe' } },
};

/** n1 is in `state` from the wipe until well after the main phase, and then in `later`. */
function run(state, later) {
  const servers = new FakeServers();
  const set = [];
  const stateOf = (node) => {
    const nowMs = servers.clock.now() / 1e6;
    if (node !== 'n1' || nowMs <= WIPE.at) return 'healthy';
    return nowMs < 9_000 ? state : later;
  };
  const copyOn = (node) => {
    if (['down', 'failing'].includes(stateOf(node))) throw new Error('unknown member');
    return stateOf(node) === 'empty' ? [] : [...set];
  };
  const system = defineSystem({
    name: 'store',
    node: () => ({ run: image('store'), ports: { client: 80 } }),
    status: ({ home }) => (stateOf(home) === 'down' ? null : { role: 'node' }),
    ready: (statuses) => statuses.filter(Boolean).length >= 2,
    disks: { forgotten: 'minority' },
    recoverWithin: '10s',
    workloads: ['set'],
    client({ url, home }) {
      url('client');
      const add = (_, element) => void (copyOn(home) && set.push(element));
      return { set: { add, read: () => copyOn(home) } };
    },
  });
  const registry = registryOf({ systems: [system] }, { path: '/ordeal.config.ts', text: '' });
  const exitsAtStart = (node) => stateOf(node) === 'down';
  return Object.assign(servers, { registry, exitsAtStart }).run({
    nemesis: [],
    plan: [WIPE],
    timeLimitMs: 4_000,
    rate: 30,
  });
}

it.each([
  ['down', 'down', 'valid', [/^n1 did not return .* it did not respond/]],
  ['failing', 'failing', 'valid', [/^n1 did not return .* unknown member/]],
  ['failing', 'healthy', 'valid', []],
  ['failing', 'empty', 'invalid', []],
])('a wiped node that is %s, and later %s: %s', async (state, later, expected, texts) => {
  const { verdict, warnings = [] } = await run(state, later);
  expect(verdict).toBe(expected);
  expect(warnings).toEqual(
    texts.map((text) => ({
      code: 'node-untested',
      subject: 'n1',
      text: expect.stringMatching(text),
    })),
  );
});
