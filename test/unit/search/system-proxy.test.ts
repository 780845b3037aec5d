// A hook that stayed in the harness would send real requests to the addresses of simulated nodes.

import { expect, it, vi } from 'vitest';
import { SystemProxy } from '../../../src/search/hosted/system-proxy.ts';

it.each(['status', 'memberStatus', 'setup', 'metrics'])('runs %s inside the simulation', (name) => {
  const [hook, post] = [vi.fn(), vi.fn()];
  const system = new SystemProxy(post, vi.fn()).wrap({ [name]: hook }, true);
  void system[name]({ node: 'n1', nodes: ['n1'], host: (node) => node });
  expect([hook.mock.calls.length, post.mock.calls.length]).toEqual([0, 1]);
});
