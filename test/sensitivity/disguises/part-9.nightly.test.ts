// Seeds 241 to 270 of the disguises.

import { testNightlyPart } from './test-seeds.ts';

testNightlyPart(9);
