// The mysql client on Galera: an isolated node, and stale reads.

import { describeContract } from './support/contract.ts';

await describeContract('galera', ['failover', 'sync-wait']);
