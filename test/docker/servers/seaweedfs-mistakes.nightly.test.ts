// Mistakes in a SeaweedFS deployment are reported with their cause.

import { describeContract } from './support/contract.ts';

await describeContract('seaweedfs', ['mistakes']);
