// What the tests of all bundled systems have in common: each planted bug is found by what clients
// see, without a look inside, and the correct system is never blamed.

import { expect, test } from 'vitest';
import trackRecord from '../../../bench/track-record.json' with { type: 'json' };
import type { RunSpec } from '../../../src/run/types.ts';
import { specOfBug } from '../../../src/search/selftest.ts';
import { drawProfile } from '../../../src/search/swarm.ts';
import type { System } from '../../../src/system/system.ts';
import { simulate } from '../../support/bundled.ts';
import { firstOrAll, scaled } from '../../support/tiers.ts';

/** In the usual world and in rough ones, under faults of many kinds. */
export function isNeverBlamed(specOf: (over: Partial<RunSpec>) => RunSpec): void {
  test('the correct system is never blamed, in the usual world and in rough ones', async () => {
    for (let seed = 1; seed <= scaled(3); seed++) {
      for (const roughness of ['calm', 'swarm'] as const) {
        const nemesis = ['partition', 'kill', 'pause', 'loss', 'packet'];
        const profile = drawProfile(roughness, seed);
        const { results } = await simulate(specOf({ seed, nemesis, profile }));
        expect({ seed, roughness, verdict: results.verdict }).toMatchObject({ verdict: 'valid' });
        expect(results.operations.ok).toBeGreaterThan(20);
      }
    }
  });
}

/** The seed that found a bug in the track record is the most likely to find it again. */
function recordedSeed(name, bug) {
  const rows = trackRecord.tables.find(({ system }) => system === name)?.rows;
  return rows?.find((row) => row.bug === bug && row.profile === 'entry')?.firstSeed ?? 1;
}

/** `specOf` makes a run of the system. */
export function findsPlantedBugs(
  { name, bugs }: System,
  specOf: (over: Pick<RunSpec, 'seed' | 'invariants'>) => RunSpec,
): void {
  test.each(firstOrAll(bugs))(
    'planted bug $name is found within its seeds by what clients see',
    async (bug) => {
      const verdicts: string[] = [];
      const first = recordedSeed(name, bug.name);
      for (let tried = 0; tried < bug.seedsMax && !verdicts.includes('invalid'); tried++) {
        const seed = ((first - 1 + tried) % bug.seedsMax) + 1;
        const spec = specOfBug(specOf({ seed, invariants: false }), bug);
        verdicts.push((await simulate(spec)).results.verdict);
      }
      expect(verdicts).toContain('invalid');
    },
  );
}
