// The RabbitMQ client in a failover, with and without publisher confirms.

import { describeContract } from './support/contract.ts';

await describeContract('rabbitmq', ['failover', 'no-confirms']);
