// The settings of ZooKeeper that permit a finding.

import type { Advice } from 'ordeal';

const DOCS = 'https://zookeeper.apache.org/doc/r3.8.0';

export const advice: Readonly<Record<string, Advice>> = {
  'local-reads': {
    findings: ['stale-read'],
    text:
      'The client uses `reads: {value}`, so a node replies without a quorum. ' +
      'Send a write before each read that must be current, as `reads: written` does.',
    source: `${DOCS}/zookeeperInternals.html#sc_consistency`,
  },
  'unsynced-log': {
    findings: ['lost-write', 'set-full/lost-element'],
    faults: ['power'],
    text: 'A server has `forceSync=no`, so it does not sync its transaction log. Use `forceSync=yes`.',
    source: `${DOCS}/zookeeperAdmin.html`,
  },
};
