// The RabbitMQ client over TLS.

import { describeContract } from './support/contract.ts';

await describeContract('rabbitmq', ['tls']);
