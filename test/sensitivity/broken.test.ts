// Each textbook failure of a replicated store is `invalid`, however the run is set up.

import { describe, it } from 'vitest';
import { firstOrAll } from '../support/tiers.ts';
import { covering, EXPECTATIONS, expectInvalid } from './matrix.ts';

describe('a broken store is invalid', () => {
  it.each(firstOrAll(covering))('%s: %s', (flaw, setup) => {
    // Stopping early saves time, but a set can only be checked at the end.
    const isSet = EXPECTATIONS[flaw].workload === 'set';
    return expectInvalid(flaw, isSet ? setup : `${setup} --stop-on-violation`);
  });
});
