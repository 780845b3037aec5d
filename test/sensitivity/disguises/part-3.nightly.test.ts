// Seeds 61 to 90 of the disguises.

import { testNightlyPart } from './test-seeds.ts';

testNightlyPart(3);
