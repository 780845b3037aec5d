// The mysql client finds stale reads on the isolated primary of a group.

import { describeContract } from './support/contract.ts';

await describeContract('group-replication', ['group-consistency']);
