// SeaweedFS loses unsynced objects in a power loss.

import { describeContract } from './support/contract.ts';

await describeContract('seaweedfs', ['seaweedfs-unsynced']);
