// Every test belongs to a tier that something runs.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { readResults } from '../../scripts/testing/reports.ts';
import { hasSlowTests, isNightlyFile, testFiles } from '../../scripts/testing/tier-files.ts';
import { readSource, root } from '../support/imports.ts';
import { isThere } from '../support/requirements.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

afterEach(() => vi.unstubAllEnvs());

it.each([
  ['test/unit/tiers.test.ts', false, false],
  ['test/simulation/sim-determinism.test.ts', true, true],
  ['test/cli/observe.test.ts', true, false],
  ['test/simulation/stop-on-violation.test.ts', true, true],
  ['test/simulation/checkpoint-pipeline.test.ts', true, true],
  ['test/docker/gitea.nightly.test.ts', true, true],
])('%s has slow tests: %s; is in the nightly tier: %s', (path, ...expected) => {
  expect([hasSlowTests(path), isNightlyFile(path)]).toEqual(expected);
});

it('finds every file that mentions a nightly test or a scaled count', () => {
  const pattern = /\bnightly(Test|Rows)\b|\bscaled(Rows)?\(|[=!]== .nightly/;
  const files = testFiles().filter((path) => pattern.test(readSource(path)));
  expect(files.length).toBeGreaterThan(50);
  expect(files.filter((path) => !isNightlyFile(path))).toEqual([]);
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
  expect(readResults(folder, 'full').map(({ hasPassed }) => hasPassed)).toEqual([
    true,
    false,
    false,
  ]);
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
