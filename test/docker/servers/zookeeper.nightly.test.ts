// A failover of ZooKeeper, and a login over TLS.

import { describeContract } from './support/contract.ts';

await describeContract('zookeeper', ['failover', 'tls']);
