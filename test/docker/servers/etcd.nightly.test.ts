// The etcd client in a failover and a power loss, and over TLS.

import { describeContract } from './support/contract.ts';

await describeContract('etcd', ['failover', 'serializable-reads', 'no-fsync', 'tls']);
