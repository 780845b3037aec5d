// Seeds 271 to 300 of the disguises.

import { testNightlyPart } from './test-seeds.ts';

testNightlyPart(10);
