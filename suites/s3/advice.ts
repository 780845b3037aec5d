// The settings of MinIO and SeaweedFS that permit a finding.

import type { Advice } from 'ordeal';

/** An object whose contents are lost may still be listed. Reading it then fails. */
const UNREADABLE = ['lost-write', 'node-reads/read-not-served'];

export const advice: Readonly<Record<string, Advice>> = {
  'minio-osync': {
    findings: ['lost-write'],
    faults: ['power'],
    text: 'MINIO_FS_OSYNC is off, so MinIO does not sync the rename that commits an object. Set MINIO_FS_OSYNC=on, which makes writes slower.',
    source: 'https://github.com/minio/minio/blob/master/cmd/xl-storage.go',
  },
  'seaweedfs-replication': {
    findings: UNREADABLE,
    faults: ['disk'],
    text: "The bucket's volumes have the replication 000, which keeps one copy. Start the masters with -defaultReplication=001.",
    source: 'https://github.com/seaweedfs/seaweedfs/wiki/Replication',
  },
  'seaweedfs-unsynced': {
    findings: UNREADABLE,
    faults: ['power'],
    text: 'The volume servers of SeaweedFS acknowledge a write before they sync it.',
    source: 'https://github.com/seaweedfs/seaweedfs/issues/297',
    isDocumented: true,
  },
};
