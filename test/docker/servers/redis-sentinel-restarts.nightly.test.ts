// The writes that Redis with Sentinel loses in restarts.

import { describeContract } from './support/contract.ts';

await describeContract('redis-sentinel', ['unsynced-writes', 'stale-promotion']);
