// The mysql client on a Galera Cluster whose nodes all lose power.

import { describeContract } from './support/contract.ts';

await describeContract('galera', ['unsynced-commits']);
