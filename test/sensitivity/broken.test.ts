// Each textbook failure of a replicated store is `invalid`, however the run is set up.

import { describe, it } from 'vitest';
import { firstOrAll } from '../support/tiers.ts';
import { covering, expectInvalidEarly } from './matrix.ts';

describe('a broken store is invalid', () => {
  it.each(firstOrAll(covering))('%s: %s', expectInvalidEarly);
});
