// The PostgreSQL client in a failover of Patroni, behind HAProxy.

import { describeContract } from './support/contract.ts';

await describeContract('patroni');
