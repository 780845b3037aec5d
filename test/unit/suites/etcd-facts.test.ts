// The pure parts of etcd's support: its draft, its check at the start, and its invariant.

import { expect, it } from 'vitest';
import { whyNotReady } from '../../../suites/etcd/access.ts';
import { compactionFlags } from '../../../suites/etcd/compaction.ts';
import { draft } from '../../../suites/etcd/draft.ts';
import { equalHashes } from '../../../suites/etcd/equal-hashes.ts';

it.each([
  ['etcd', '20s', 1],
  ['etcd --election-timeout 5000\nETCD_SNAPSHOT_COUNT=30', '50s', 0],
])('%j must fail over within %s', (settings, failoverWithin, noteCount) => {
  const { fields, notes } = draft([{ settings, replicas: 3 }]);
  expect(fields[1].values).toMatchObject({ progress: 'majority', failoverWithin });
  expect(notes).toHaveLength(noteCount);
});

it('requires a number of members only if the client sets it', () => {
  const joined = (...counts: number[]) =>
    counts.map((joined) => ({ role: 'node', details: { joined } }));
  expect(whyNotReady([null], {})).toBeNull();
  expect(whyNotReady([null], { members: '3' })).toBe('no member answers');
  expect(whyNotReady(joined(1, 1, 1), { members: '3' })).toContain('has 1');
  expect(whyNotReady(joined(2, 3, 3), { members: '3' })).toBeNull();
});

it('compares hashes only within a cluster', () => {
  const compare = (...clusters: string[]) =>
    equalHashes.ofStatuses()(
      new Map(
        clusters.map((cluster, index) => [
          `n${index}`,
          { details: { cluster, hashRevision: '50', hash: `${index}` } },
        ]),
      ),
    );
  expect(compare('a', 'b')).toBeNull();
  expect(compare('a', 'b', 'a').nodes).toEqual(['n0', 'n2']);
});

it.each([
  [{ 'compaction-batch': 0, flags: 'stable' }, []],
  [{ 'compaction-batch': 2 }, ['--experimental-compaction-batch-limit=2']],
  [{ 'compaction-batch': 2, flags: 'stable' }, ['--compaction-batch-limit=2']],
])('passes the options %j as %j', (options, flags) => {
  expect(compactionFlags(options)).toEqual(flags);
});
