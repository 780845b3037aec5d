// The writes that Redis with Sentinel loses in power losses.

import { describeContract } from './support/contract.ts';

await describeContract('redis-sentinel', ['unsynced-writes', 'stale-promotion']);
