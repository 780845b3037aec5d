// Finds the test files whose tests differ between tiers, from their imports.

import { importsOf, readSource, sourcesIn } from '../../test/support/imports.ts';
import { isInFastTier, isNightlyOnly } from './file-groups.ts';

const TIERS = 'test/support/tiers.ts';

/** An import of only those helpers that are the same in the full and nightly tiers. */
const FULL_TIER_IMPORT =
  /import \{(\s*(slowTest|slowDescribe|firstOrAll),?)+\s*\} from '[^']*\/tiers\.ts'/;

export function testFiles(): string[] {
  return sourcesIn('test').filter((path) => path.endsWith('.test.ts'));
}

/** Whether this file has tests that the fast tier leaves out, apart from further seeds and rows. */
export function hasSlowTests(path: string): boolean {
  const marksTests = (file: string): boolean =>
    importsOf(file).some(({ target }) => target === TIERS) &&
    /\b(slowTest|slowDescribe|firstOrAll)\b|'fast'/.test(readSource(file));
  return !isInFastTier(path) || modulesOf(path).some(marksTests);
}

/** Whether the nightly tier can do more in this file than the full tier. */
export function isNightlyFile(path: string): boolean {
  const differs = (file: string): boolean =>
    importsOf(file).some(
      ({ target }) =>
        target === 'fast-check' || (target === TIERS && !FULL_TIER_IMPORT.test(readSource(file))),
    );
  return isNightlyOnly(path) || modulesOf(path).some(differs);
}

/** A test file and the test code that it imports, directly or not. */
function modulesOf(path: string): string[] {
  const reached = new Set([path]);
  for (const file of reached) {
    for (const { target } of importsOf(file)) {
      if (/^(test|bench)\/.*\.ts$/.test(target)) reached.add(target);
    }
  }
  return [...reached];
}
