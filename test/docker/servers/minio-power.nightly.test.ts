// MinIO keeps its last writes in a power loss only with MINIO_FS_OSYNC.

import { describeContract } from './support/contract.ts';

await describeContract('minio', ['minio-osync']);
