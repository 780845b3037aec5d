// Seeds 151 to 180 of the disguises.

import { testNightlyPart } from './test-seeds.ts';

testNightlyPart(6);
