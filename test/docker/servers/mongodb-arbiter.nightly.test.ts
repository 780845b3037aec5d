// An arbiter lowers MongoDB's default write concern.

import { describeContract } from './support/contract.ts';

await describeContract('mongodb-arbiter');
