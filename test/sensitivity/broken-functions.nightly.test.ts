// The remaining cells of broken.test.ts with client functions.

import { it } from 'vitest';
import { expectInvalidEarly, remainingCells } from './matrix.ts';

it.each(remainingCells('functions'))('%s is invalid: %s', expectInvalidEarly);
