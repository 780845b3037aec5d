// Seeds 1 to 30 of the disguises.

import { testNightlyPart } from './test-seeds.ts';

testNightlyPart(1);
