// Mistakes in a MinIO deployment are reported with their cause.

import { describeContract } from './support/contract.ts';

await describeContract('minio', ['mistakes']);
