// Local and current reads in ZooKeeper.

import { describeContract } from './support/contract.ts';

await describeContract('zookeeper', ['local-reads']);
