// The mysql client on a Galera Cluster whose majority crashes while the third node is evicted.

import { describeContract } from './support/contract.ts';

await describeContract('galera', ['pc-recovery']);
