// A MongoDB replica set survives a power loss only if majority writes are journaled.

import { describeContract } from './support/contract.ts';

await describeContract('mongodb-replica-set', ['majority-journal']);
