// The remaining cells of broken.test.ts with an HTTP mapping.

import { it } from 'vitest';
import { expectInvalidEarly, remainingCells } from './matrix.ts';

it.each(remainingCells('mapping'))('%s is invalid: %s', expectInvalidEarly);
