// Seeds 31 to 60 of the disguises.

import { testNightlyPart } from './test-seeds.ts';

testNightlyPart(2);
