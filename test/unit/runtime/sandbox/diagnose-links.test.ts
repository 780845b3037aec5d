// The description of the network in the error of a cluster that did not start.

import { expect, it } from 'vitest';
import { diagnoseLinks } from '../../../../src/runtime/sandbox/diagnose-links.ts';
import { PROBE_PORT } from '../../../../src/runtime/sandbox/prober.ts';

const listening = new Map(Object.entries({ app: [PROBE_PORT], db: [5432, PROBE_PORT] }));

it('reports a working network', async () => {
  const mirror = { listening, refresh: async () => undefined };
  expect(await diagnoseLinks(mirror, async () => ({ kind: 'arrived' }))).toEqual([
    'open ports: db:5432',
    'test connections between all services work',
  ]);
});

it('reports a failed relay and blocked links', async () => {
  const mirror = { listening, refresh: () => Promise.reject(new Error('iptables failed')) };
  const transit = async ({ to }) => ({ kind: to === 'db' ? 'late' : 'arrived' });
  expect(await diagnoseLinks(mirror, transit)).toEqual([
    'Ordeal could not update its relay: iptables failed',
    'open ports: db:5432',
    '1 of 2 test connections failed: app → db (late)',
  ]);
});
