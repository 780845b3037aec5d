// Quorum queues survive a power loss of all nodes, and classic queues do not.

import { describeContract } from './support/contract.ts';

await describeContract('rabbitmq', ['classic-queue']);
