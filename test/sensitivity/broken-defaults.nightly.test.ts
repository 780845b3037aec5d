// Each textbook failure of a replicated store is `invalid` with default flags.

import { it } from 'vitest';
import { DEFAULTS, expectInvalid, flaws } from './matrix.ts';

it.each(flaws)('%s is invalid', (flaw) => expectInvalid(flaw, DEFAULTS));
