// The NATS driver recognises a cluster that has not formed.

import { expect, it } from 'vitest';
import { whyNotReady } from '../../../suites/nats/status.ts';

const status = (server: string, cluster: string | null, jetstream = true) => ({
  role: 'follower',
  details: { server, cluster, jetstream },
});

it.each([
  ['a cluster', [status('a', 'c'), status('b', 'c')], null],
  ['one server and its proxy', [status('a', null), status('a', null)], null],
  [
    'a standalone server',
    [status('a', 'c'), status('b', null)],
    'the server b has no cluster configuration',
  ],
  ['core NATS', [status('a', 'c', false)], 'no server has JetStream enabled'],
  ['a server that is down', [status('a', 'c'), null], 'a server does not accept connections'],
])('reports what %s lacks', (_, statuses, lack) => {
  expect(whyNotReady(statuses)).toBe(lack);
});
