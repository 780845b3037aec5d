// A failover of Redis with Sentinel, with and without WAIT.

import { describeContract } from './support/contract.ts';

await describeContract('redis-sentinel', ['failover', 'unconfirmed-writes']);
