// The settings of MinIO and SeaweedFS that permit a finding.

import type { Advice } from 'ordeal';

export const advice: Readonly<Record<string, Advice>> = {
  'minio-osync': {
    findings: ['lost-write'],
    faults: ['power'],
    text: 'MINIO_FS_OSYNC is off, so MinIO does not sync the rename that commits an object. Set MINIO_FS_OSYNC=on, which makes writes slower.',
    source: 'https://github.com/minio/minio/blob/master/cmd/xl-storage.go',
  },
  'seaweedfs-unsynced': {
    // The filer still lists an object whose contents are lost, and its download fails.
    findings: ['lost-write', 'node-reads/read-not-served'],
    faults: ['power'],
    text: 'The volume servers of SeaweedFS acknowledge a write before they sync it.',
    source: 'https://github.com/seaweedfs/seaweedfs/issues/297',
    isDocumented: true,
  },
};
