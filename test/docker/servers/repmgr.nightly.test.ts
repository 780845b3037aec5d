// The PostgreSQL client in a failover of repmgr.

import { describeContract } from './support/contract.ts';

await describeContract('repmgr', ['failover', 'synchronous-commit']);
