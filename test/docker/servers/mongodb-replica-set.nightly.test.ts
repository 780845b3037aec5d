// A MongoDB replica set keeps majority writes in a failover, and loses those with w: 1.

import { describeContract } from './support/contract.ts';

await describeContract('mongodb-replica-set', ['failover', 'write-concern']);
