// The roles and shards that the Redis client reports, and its placement of keys.

import { expect, it } from 'vitest';
import { clusterKey, membersOf, siblingKey } from '../../../suites/redis/cluster.ts';
import { statusOf } from '../../../suites/redis/status.ts';

const NODES = `a 10.0.0.1:6379@16379,kv1 master - 0 0 1 connected 0-8191 9000
b 10.0.0.2:6379@16379 slave a 0 0 1 connected
c 10.0.0.3:6379@16379 master - 0 0 2 connected 8192-8999 9001-16383
d 10.0.0.4:6379@16379 master - 0 0 0 connected [9000-<-a]
`;

function member(id: string, info: string, state: string) {
  const nodes = NODES.replace(new RegExp(`^${id} \\S+ `, 'm'), '$&myself,');
  return {
    info: async () => `${info}\r\ncluster_enabled:1\r\n`,
    cluster: async (command) => (command === 'NODES' ? nodes : `cluster_state:${state}\r\n`),
  };
}

it.each([
  ['a', 'role:master', 'ok', { role: 'primary', leader: 'a', shard: '0-8191' }],
  ['b', 'role:slave', 'ok', { role: 'replica', shard: '0-8191' }],
  ['b', 'master_link_status:down', 'ok', { role: 'replica', shard: '0-8191', awaits: 'primary' }],
  [
    'c',
    'role:master',
    'fail',
    { role: 'primary', leader: 'c', shard: '8192-8999', awaits: 'cluster' },
  ],
  ['d', 'role:master', 'ok', { role: 'node', awaits: 'slots' }],
])('the member %s with %s and the state %s', async (id, info, state, expected) => {
  const { details, ...status } = await statusOf(member(id, info, state), id);
  expect({ ...status, awaits: details.awaits }).toEqual(expected);
});

it.each([
  ['role:master\r\ncluster_enabled:0', { role: 'primary', leader: 'a' }],
  ['sentinel_masters:1\r\nmaster0:name=main,slaves=2,sentinels=3', { role: 'sentinel' }],
  [
    'sentinel_masters:1\r\nmaster0:name=main,slaves=0,sentinels=3',
    { role: 'sentinel', awaits: 'replicas' },
  ],
])('a server with %j has no shard', async (info, expected) => {
  const { details, ...status } = await statusOf({ info: async () => info }, 'a');
  expect({ ...status, awaits: details.awaits }).toEqual(expected);
});

it('knows a member by its address and its host name', () => {
  expect(membersOf(NODES)[0].addresses).toEqual(['10.0.0.1:6379', 'kv1:6379']);
});

it('keeps the odd keys in one slot, and a sibling in the slot of its key', () => {
  const keys = ['k1', 'k12', 'k23'].map(clusterKey);
  expect(keys).toEqual(['k1{ordeal}', 'k12', 'k23{ordeal}']);
  expect(keys.map((key) => siblingKey(key, 'x'))).toEqual([
    'k1{ordeal}x',
    '{k12}x',
    'k23{ordeal}x',
  ]);
});
