// The RabbitMQ client finds the leader of a version 3 cluster through the management plugin.

import { describeContract } from './support/contract.ts';

await describeContract('rabbitmq-3');
