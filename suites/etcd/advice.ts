// The settings of etcd and its client that permit a finding.

import type { Advice } from 'ordeal';

export const advice: Readonly<Record<string, Advice>> = {
  'serializable-reads': {
    findings: ['stale-read'],
    text: 'The client uses `reads: serializable`, which a member serves without a quorum; use `reads: linearizable`.',
    source: 'https://etcd.io/docs/v3.4/learning/api_guarantees/',
  },
  'no-fsync': {
    findings: ['lost-write'],
    faults: ['power'],
    text: 'The members do not sync their logs; remove `--unsafe-no-fsync` or `ETCD_UNSAFE_NO_FSYNC`.',
    source: 'https://github.com/etcd-io/etcd/pull/11977',
  },
};
