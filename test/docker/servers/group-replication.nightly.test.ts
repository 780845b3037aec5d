// The mysql client in a failover of Group Replication.

import { describeContract } from './support/contract.ts';

await describeContract('group-replication', ['failover']);
