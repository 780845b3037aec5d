// Each textbook failure of a replicated store is `invalid`, however the run is set up.

import { describe, it } from 'vitest';
import { firstOrAll, nightlyTest } from '../support/tiers.ts';
import { DEFAULTS, EXPECTATIONS, expectInvalid, type Flaw, setupsFor } from './matrix.ts';
import { FLAWS } from './store/switches.ts';

const flaws = Object.keys(FLAWS) as Flaw[];

/** The flaws take the setups in turn, so that these cells cover every flaw and every setup. */
const covering = flaws.map((flaw, index) => {
  const setups = setupsFor(flaw);
  return [flaw, setups[index % setups.length]] as const;
});

const remaining = covering.flatMap(([flaw, covered]) =>
  setupsFor(flaw).flatMap((setup) => (setup === covered ? [] : [[flaw, setup] as const])),
);

describe('a broken store is invalid', () => {
  it.each(firstOrAll(covering))('%s: %s', (flaw, setup) => {
    // Stopping early saves time, but a set can only be checked at the end.
    const isSet = EXPECTATIONS[flaw].workload === 'set';
    return expectInvalid(flaw, isSet ? setup : `${setup} --stop-on-violation`);
  });

  nightlyTest.each(flaws)('%s: default flags', (flaw) => expectInvalid(flaw, DEFAULTS));

  nightlyTest.each(remaining)('%s: %s', (flaw, setup) => expectInvalid(flaw, setup));
});
