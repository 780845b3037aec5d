// The PostgreSQL client's isolation level and TLS.

import { describeContract } from './support/contract.ts';

await describeContract('repmgr', ['isolation', 'tls']);
