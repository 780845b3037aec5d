// The redis client on a Valkey Cluster.

import { describeContract } from './support/contract.ts';

await describeContract('valkey-cluster');
