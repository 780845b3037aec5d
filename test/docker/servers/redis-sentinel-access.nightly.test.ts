// TLS and mistakes in the setup of Redis with Sentinel.

import { describeContract } from './support/contract.ts';

await describeContract('redis-sentinel', ['tls', 'mistakes']);
