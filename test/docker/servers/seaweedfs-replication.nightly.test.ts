// SeaweedFS tolerates a lost disk only with replication.

import { describeContract } from './support/contract.ts';

await describeContract('seaweedfs', ['seaweedfs-replication']);
