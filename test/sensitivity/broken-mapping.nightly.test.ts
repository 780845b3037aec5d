// The remaining cells of broken.test.ts with an HTTP mapping: flaws of reads and forwarding.

import { it } from 'vitest';
import { remainingCellsOf } from './flaw-topics.ts';
import { expectInvalidEarly } from './matrix.ts';

it.each(remainingCellsOf('other', 'mapping'))('%s is invalid: %s', expectInvalidEarly);
