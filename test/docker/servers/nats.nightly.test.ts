// The NATS client in a failover, and over TLS.

import { describeContract } from './support/contract.ts';

await describeContract('nats', ['failover', 'tls']);
