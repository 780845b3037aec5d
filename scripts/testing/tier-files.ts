// Finds the test files whose tests differ between tiers, from their imports.

import { importsOf, readSource, sourcesIn } from '../../test/support/imports.ts';

const TIERS = 'test/support/tiers.ts';

/** Files of nightly tests only are named like this. */
export const NIGHTLY_SUFFIX = '.nightly.test.ts';

/** An import of only those helpers that are the same in the full and nightly tiers. */
const FULL_TIER_IMPORT =
  /import \{(\s*(slowTest|slowDescribe|firstOrAll),?)+\s*\} from '[^']*\/tiers\.ts'/;

export function testFiles(): string[] {
  return sourcesIn('test').filter((path) => path.endsWith('.test.ts'));
}

/** Whether the full tier can do more in this file than the fast tier. */
export function dependsOnTier(path: string): boolean {
  return modulesOf(path).includes(TIERS);
}

/** Whether the nightly tier can do more in this file than the full tier. */
export function isNightlyFile(path: string): boolean {
  const differs = (file: string): boolean =>
    importsOf(file).some(
      ({ target }) =>
        target === 'fast-check' || (target === TIERS && !FULL_TIER_IMPORT.test(readSource(file))),
    );
  return path.endsWith(NIGHTLY_SUFFIX) || modulesOf(path).some(differs);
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

/** Applies ORDEAL_TEST_WITHOUT: a folder whose tests this machine cannot run. */
export function selectForMachine(files: readonly string[]): string[] {
  const folder = process.env['ORDEAL_TEST_WITHOUT'];
  const leftOut = folder ? files.filter((path) => path.startsWith(folder)) : [];
  for (const path of leftOut) console.error(`${path} is not run: ORDEAL_TEST_WITHOUT is set`);
  return files.filter((path) => !leftOut.includes(path));
}
