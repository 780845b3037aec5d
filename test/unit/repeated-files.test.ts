import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { repeatedFiles } from '../support/repeated-files.ts';

it.each([
  ['test/unit/checkers/percentiles.test.ts', 'failed', false],
  ['test/unit/repeated-files.test.ts', 'passed', true],
  ['test/simulation/stop-on-violation.test.ts', 'passed', false],
  ['test/simulation/checkpoint-pipeline.test.ts', 'passed', false],
])('%s, %s in the fast tier, is left out of the full tier: %s', (path, status, isLeftOut) => {
  const testResults = [{ name: join(root, path), status }];
  expect(repeatedFiles({ testResults })).toEqual(isLeftOut ? [path] : []);
});
