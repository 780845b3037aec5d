// The etcd client names the mistakes of a deployment.

import { describeContract } from './support/contract.ts';

await describeContract('etcd', ['mistakes']);
