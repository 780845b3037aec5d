// MinIO serves without one node, and over TLS.

import { describeContract } from './support/contract.ts';

await describeContract('minio', ['failover', 'tls']);
