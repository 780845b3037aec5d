// Mistakes in the setup of ZooKeeper.

import { describeContract } from './support/contract.ts';

await describeContract('zookeeper', ['mistakes']);
