// Every test belongs to a tier that something runs.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { passedFiles, readResults } from '../../scripts/testing/reports.ts';
import { divide, readDurations, SLICE_COUNT, sliceOfCommit } from '../../scripts/testing/slices.ts';
import { dependsOnTier, isNightlyFile, testFiles } from '../../scripts/testing/tier-files.ts';
import { readSource, root } from '../support/imports.ts';
import { isThere } from '../support/requirements.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

afterEach(() => vi.unstubAllEnvs());

it.each([
  ['test/unit/tiers.test.ts', false, false],
  ['test/cli/observe.test.ts', true, false],
  ['test/simulation/stop-on-violation.test.ts', true, true],
  ['test/simulation/checkpoint-pipeline.test.ts', true, true],
  ['test/docker/gitea.nightly.test.ts', false, true],
])('%s depends on the tier: %s; is in the nightly tier: %s', (path, ...expected) => {
  expect([dependsOnTier(path), isNightlyFile(path)]).toEqual(expected);
});

it('finds every file that mentions a nightly test or a scaled count', () => {
  const pattern = /\bnightly(Test|Rows)\b|\bscaled(Rows)?\(|[=!]== .nightly/;
  const files = testFiles().filter((path) => pattern.test(readSource(path)));
  expect(files.length).toBeGreaterThan(50);
  expect(files.filter((path) => !isNightlyFile(path))).toEqual([]);
});

it('puts every file in exactly one slice, whatever their order', () => {
  const files = testFiles();
  const slices = divide(files, readDurations());
  expect(slices.flat().sort()).toEqual(files);
  expect(divide(files.toReversed(), readDurations())).toEqual(slices);
});

it('gives a very slow file a slice of its own', () => {
  expect(divide([...testFiles(), 'slow'], { slow: 100_000 })).toContainEqual(['slow']);
});

it('has durations of existing files only', () => {
  expect(Object.keys(readDurations()).filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

it('can choose every slice from a commit', () => {
  const numbers = Array.from({ length: SLICE_COUNT }, (_, index) => index + 1);
  const commits = numbers.map((number) => `${number.toString(16).padStart(8, '0')}abc-dirty`);
  expect(new Set(commits.map(sliceOfCommit))).toEqual(new Set(numbers));
});

it('does not count a file with a failed hook or a skipped test as passed', () => {
  const testResults = [
    ['a', 'passed', 'passed'],
    ['b', 'passed', 'skipped'],
    ['c', 'failed', 'passed'],
  ].map(([name, status, test]) => ({
    name: join(root, name),
    status,
    assertionResults: [{ status: test }],
  }));
  const folder = temporaryFolder('reports');
  writeFileSync(join(folder, 'full-computed.json'), JSON.stringify({ testResults }));
  writeFileSync(join(folder, 'full-clusters.json'), '');
  expect(passedFiles(readResults(folder, 'full'))).toEqual(['a']);
  expect(readResults(folder, 'fast')).toEqual([]);
});

it.each([
  ['true', 'full'],
  ['', 'nightly'],
])('with CI=%j in the %s tier, a missing tool fails with its remedy', (ci, tier) => {
  vi.stubEnv('CI', ci).stubEnv('ORDEAL_TEST_TIER', tier).stubEnv('PATH', '/nonexistent');
  expect(() => isThere('etcd', 'a cluster')).toThrow(
    'cannot test a cluster: etcd is not installed; run: apt-get install etcd-server',
  );
});
