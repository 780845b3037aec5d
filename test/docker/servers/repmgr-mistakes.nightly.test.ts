// The PostgreSQL client names the mistakes of a deployment.

import { describeContract } from './support/contract.ts';

await describeContract('repmgr', ['mistakes']);
