// A power loss in ZooKeeper, with and without forceSync.

import { describeContract } from './support/contract.ts';

await describeContract('zookeeper', ['unsynced-log']);
