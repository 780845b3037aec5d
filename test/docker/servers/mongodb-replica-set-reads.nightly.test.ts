// The read preference of the MongoDB client, and its login over TLS.

import { describeContract } from './support/contract.ts';

await describeContract('mongodb-replica-set', ['stale-reads', 'tls']);
