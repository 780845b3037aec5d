// An application that calls a payment provider, in the simulator.

import { expect, it } from 'vitest';
import { didNotPass, findSeed } from '../support/find-seed.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { ordeal } from './support/ordeal.ts';
import { providerRun } from './support/provider-errors.ts';

const folder = temporaryFolder('cli');
const run = (words: string, seed = 1) =>
  ordeal(providerRun(`${words} --runtime sim`, folder, seed));

it('the default faults find a double charge after a 500, and report the retry storm', async () => {
  const { stdout, stderr, exitCode } = await findSeed(
    (seed) => run('services --time-limit 16s', seed),
    didNotPass,
  );
  expect(exitCode, stderr).toBe(1);
  expect(stdout).toMatch(/duplicate-effect: .* during http f\d+/);
  expect(stdout).toMatch(
    /app → provider: 1\.\d without faults, .*\(kill\); possibly a retry storm/,
  );
});

it('a caller that keeps its idempotency key is valid against a stub', async () => {
  const { stdout, stderr, exitCode } = await run('fixed --nemesis http,connection --time-limit 9s');
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stdout).toMatch(/× 500 after the work.* on n1 → payments/);
});

it('without an HTTP link, the other default faults get the time', async () => {
  const { stdout, stderr, exitCode } = await run('alone --time-limit 5s');
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stdout).toContain('left out http faults');
});

nightlyTest('without an HTTP link, requested HTTP faults are inconclusive', async () => {
  const { stdout, exitCode } = await run('alone --nemesis http,pause --time-limit 9s');
  expect(exitCode).toBe(2);
  expect(stdout).toContain('no plain HTTP request was affected');
});

nightlyTest('a request without a reply is named, and is not a violation', async () => {
  const { stdout, stderr, exitCode } = await run('unmatched --nemesis none --time-limit 1s');
  expect([2, 254]).toContain(exitCode);
  expect(stdout + stderr).toContain('the stub payments has no reply for POST /v2/charges');
});
