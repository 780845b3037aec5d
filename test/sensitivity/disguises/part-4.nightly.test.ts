// Seeds 91 to 120 of the disguises.

import { testNightlyPart } from './test-seeds.ts';

testNightlyPart(4);
