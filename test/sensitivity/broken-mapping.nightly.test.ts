// The remaining cells of broken.test.ts with an HTTP mapping.

import { it } from 'vitest';
import { expectInvalid, remainingCells } from './matrix.ts';

it.each(remainingCells('mapping'))('%s is invalid: %s', (flaw, setup) =>
  expectInvalid(flaw, setup),
);
