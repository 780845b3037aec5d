// The draft, the advice and the readiness check of the Redis client.

import { expect, it } from 'vitest';
import { siblingKey } from '../../../suites/redis/cluster.ts';
import { draft } from '../../../suites/redis/draft.ts';
import { peersIn, whyNotReady } from '../../../suites/redis/formation.ts';
import { selectAdvice } from '../../../suites/redis/read-settings.ts';

const node = (name: string, role: string, info = '') => ({
  role,
  details: { ...peersIn(`run_id:${name}\r\n${info}`), node: name },
});
const primary = node('a', 'primary', 'connected_slaves:2');
const sentinel = (name: string, known: string) => node(name, 'sentinel', `master0:name=m,${known}`);

it.each([
  [[primary, node('b', 'replica'), sentinel('s', 'slaves=2,sentinels=1')], null],
  // A proxy reports the id of its server.
  [[primary, primary], null],
  [[primary, node('b', 'primary')], 'expected one primary, found a, b'],
  [[node('a', 'primary'), null], 'the primary a has no replica'],
  [[primary, sentinel('s', 'slaves=1,sentinels=1')], 's knows 1 of 2 replicas'],
  [
    [primary, sentinel('s', 'slaves=2,sentinels=2'), sentinel('t', 'slaves=2,sentinels=1')],
    't knows 1 of 2 sentinels',
  ],
  [[null], 'no server replies'],
])('checks that cluster %# has formed', (statuses, expected) => {
  expect(whyNotReady(statuses, { deployment: 'replicated' })).toBe(expected);
  expect(whyNotReady(statuses, {})).toBeNull();
});

it('requires every server of a Redis Cluster to be a member', () => {
  expect(whyNotReady([primary], { deployment: 'cluster' })).toBe('a lacks cluster-enabled yes');
});

it.each([
  [0, 0, false],
  [1, 0, false],
  [2, 0, '1'],
  [2, 1, false],
  [4, 1, '2'],
])('with %i replicas and wait %i, advises the wait %s', (replicas, wait, expected) => {
  expect(selectAdvice([{ replicas }, { replicas: 0 }], wait)).toEqual({
    'unconfirmed-writes': expected,
    'unsynced-writes': false,
    'stale-promotion': replicas > 0,
  });
});

it.each([
  ['', 'replicated', 1, undefined],
  ['redis-server s.conf --sentinel', 'replicated', 1, '410s'],
  [
    'redis-sentinel\nsentinel down-after-milliseconds m1 5000\nsentinel failover-timeout m1 9000',
    'replicated',
    1,
    '43s',
  ],
  ['redis-cli --cluster create a b c', 'cluster', 0, undefined],
  ['redis-cli --cluster create a b c --cluster-replicas 1', 'cluster', 0, '110s'],
])('drafts a config for servers beside %j', (settings, deployment, wait, failoverWithin) => {
  const members = [{ image: 'redis', settings: '', replicas: 3 }];
  const { client, fields } = draft(members, [...members, { image: 'redis', settings }]);
  expect(client).toEqual({ keyPrefix: 'ordeal:', deployment, wait });
  expect(fields[0].values.failoverWithin).toBe(failoverWithin);
});

it('keeps the prefix at the start of a sibling key', () => {
  expect(siblingKey('p:k2', 'reads', 'p:')).toBe('p:{p:k2}reads');
});
