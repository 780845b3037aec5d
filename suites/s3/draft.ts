// What `ordeal init` writes for MinIO and SeaweedFS.

import type { ServerDraft, ServiceView } from 'ordeal';
import { poolsOf } from './minio-service.ts';
import { isSeaweed } from './seaweedfs-service.ts';

const LISTINGS =
  "Listings are not checked during faults, when MinIO omits stored objects and lists aborted writes. To report the latter, set the client's listings to trusted.";
const POOLS =
  'Each server pool has its own quorum, so the config does not promise writes while a minority of all nodes is away.';

export function draft(members: readonly ServiceView[], all: readonly ServiceView[]): ServerDraft {
  const isWeed = members.some(isSeaweed);
  const hasPools = members.some((each) => poolsOf(each) > 1);
  // A larger minority can exceed the redundancy. Three MinIO nodes have none while one is away.
  const mayLoseDisk = (members.length === 4 && !hasPools) || (isWeed && members.length === 3);
  const resends = all.filter(
    ({ settings }) =>
      /\bproxy_pass\s+http/.test(settings) && !/\bproxy_next_upstream\s+off/.test(settings),
  );
  return {
    fields: [
      {
        comment: isWeed
          ? 'An election of the masters takes 10 to 20 s, and the other servers then reconnect.'
          : 'MinIO waits for a silent peer, and the locks of a dead one can last two minutes.',
        values: {
          // It would promise writes without one of two nodes, or without the majority of one pool.
          ...(members.length > 2 && !hasPools && { failoverWithin: isWeed ? '60s' : '45s' }),
          recoverWithin: isWeed ? '90s' : '150s',
        },
      },
      {
        comment:
          'With startWithin, one failed start ends a gate. Without it, the gate replaces that cluster.',
        values: { startWithin: '2m' },
      },
      {
        comment:
          'Each write goes to several disks, and a final read downloads every object of a set.',
        values: { load: { rate: 10, opTimeout: '10s' } },
      },
      {
        comment: `Power losses spare the files of the first start.${mayLoseDisk ? ' One node may lose its disks.' : ''}`,
        values: { disks: { syncFirstStart: true, ...(mayLoseDisk && { forgotten: 'minority' }) } },
      },
    ],
    notes: [
      ...(isWeed ? [] : [LISTINGS]),
      ...(hasPools ? [POOLS] : []),
      ...resends.map(
        ({ name }) =>
          `${name} may send a PUT again after a node fails, which the register workload reports as a violation. To prevent that, set proxy_next_upstream off.`,
      ),
    ],
  };
}
