// The mysql client names the cause of a start that fails.

import { describeContract } from './support/contract.ts';

await describeContract('mariadb-replicas', ['mistakes']);
