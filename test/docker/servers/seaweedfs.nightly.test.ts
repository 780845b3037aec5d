// SeaweedFS replaces its leading master.

import { describeContract } from './support/contract.ts';

await describeContract('seaweedfs', ['failover']);
