// What `ordeal init` writes for MinIO and SeaweedFS.

import type { ServerDraft, ServiceView } from 'ordeal';
import { isSeaweed } from './seaweedfs-service.ts';

export function draft(members: readonly ServiceView[], all: readonly ServiceView[]): ServerDraft {
  const isWeed = members.some(isSeaweed);
  const resends = all.filter(
    ({ settings }) =>
      /\bproxy_pass\s+http/.test(settings) && !/\bproxy_next_upstream\s+off/.test(settings),
  );
  return {
    fields: [
      {
        comment: isWeed
          ? 'An election of the masters takes 10 to 20 s, and the other servers then reconnect.'
          : 'MinIO drops a silent peer after about 30 s, and its locks expire within two minutes.',
        values: {
          failoverWithin: '90s',
          recoverWithin: isWeed ? '90s' : '150s',
          startWithin: '2m',
        },
      },
      {
        comment:
          'Each write goes to several disks, and a final read downloads every object of a set.',
        values: { load: { rate: 10, opTimeout: '10s' } },
      },
      {
        comment:
          'Power losses spare the files of the first start, as on a cluster that has run for a while.',
        values: { disks: { syncFirstStart: true } },
      },
    ],
    notes: resends.map(
      ({ name }) =>
        `${name} may send a PUT again after a node fails, which the register workload reports as a violation. To prevent that, set proxy_next_upstream off.`,
    ),
  };
}
