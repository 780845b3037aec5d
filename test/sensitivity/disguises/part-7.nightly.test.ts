// Seeds 181 to 210 of the disguises.

import { testNightlyPart } from './test-seeds.ts';

testNightlyPart(7);
