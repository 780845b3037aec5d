// Finds the test files that the full tier would only repeat after the fast tier.

import { relative } from 'node:path';
import { importsOf, root } from './imports.ts';

/** The files of a vitest JSON report that passed, and that are the same in every tier. */
export function repeatedFiles(report): string[] {
  return report.testResults
    .filter(({ status }) => status === 'passed')
    .map(({ name }) => relative(root, name))
    .filter((path) => !dependsOnTier(path));
}

function dependsOnTier(path: string): boolean {
  const reached = new Set([path]);
  for (const file of reached) {
    for (const { target } of importsOf(file)) {
      if (/^(test|bench)\/.*\.ts$/.test(target)) reached.add(target);
    }
  }
  return reached.has('test/support/tiers.ts');
}
