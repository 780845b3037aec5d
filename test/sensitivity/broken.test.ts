// Each textbook failure of a replicated store is `invalid`, however the run is set up.

import { describe, it } from 'vitest';
import { firstOrAll, nightlyRows } from '../support/tiers.ts';
import { covering, EXPECTATIONS, expectInvalidEarly } from './matrix.ts';

/** These runs cannot stop early. `diverged-replica` in cases.test.ts needs the same final reads. */
const ofSets = covering.filter(([flaw]) => EXPECTATIONS[flaw].workload === 'set');
const others = covering.filter((cell) => !ofSets.includes(cell));

describe('a broken store is invalid', () => {
  it.each([...firstOrAll(others), ...nightlyRows(...ofSets)])('%s: %s', expectInvalidEarly);
});
