// Registers the tests of combinations.

import { expect, it } from 'vitest';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { runProject } from '../build-under-test.ts';
import { combinationOf, SEEDS, seedsBetween, titleOf } from './combinations.ts';
import { assess } from './oracle.ts';
import { projectOf } from './project.ts';

/** A seed takes about 10 s, and the rotation needs files of at most 300 s. */
const NIGHTLY_FILES = 10;

export function testSeeds(seeds: readonly number[]): void {
  for (const combination of seeds.map(combinationOf)) {
    it(titleOf(combination), async ({ annotate }) => {
      const outcome = await runProject(temporaryFolder('disguise'), projectOf(combination));
      const { isRight, cause } = assess(combination, outcome);
      expect(isRight, `${cause}\n${outcome.output}`).toBe(true);
      if (outcome.exitCode > 2) await annotate(cause, 'warning');
    });
  }
}

/** `part` counts from 1. */
export function testNightlyPart(part: number): void {
  const size = SEEDS / NIGHTLY_FILES;
  testSeeds(seedsBetween((part - 1) * size + 1, part * size));
}
