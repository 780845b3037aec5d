// Seeds 121 to 150 of the disguises.

import { testNightlyPart } from './test-seeds.ts';

testNightlyPart(5);
