// Both sides of the advice for NATS.

import { describeContract } from './support/contract.ts';

await describeContract('nats', ['sync-interval', 'memory-storage']);
