// The NATS client names the cause of a failed start.

import { describeContract } from './support/contract.ts';

await describeContract('nats', ['mistakes']);
