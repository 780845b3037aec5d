// Seeds 211 to 240 of the disguises.

import { testNightlyPart } from './test-seeds.ts';

testNightlyPart(8);
