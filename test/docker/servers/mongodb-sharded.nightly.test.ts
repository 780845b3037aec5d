// A sharded MongoDB cluster keeps its writes when a shard fails over.

import { describeContract } from './support/contract.ts';

await describeContract('mongodb-sharded');
