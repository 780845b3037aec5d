// The level `races` on a real server, from its survey to the name of the function.

import { afterAll, beforeAll, expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { describeWithEngine, engine } from './support/engine.ts';
import { createRacyStore } from './support/racy-store.ts';

const TIMEOUT_MS = 660_000;

describeWithEngine('a sweep of races', () => {
  let project = null;
  beforeAll(async () => {
    project = await createRacyStore(engine(), temporaryFolder('races'));
  });
  afterAll(() => project?.remove());

  const sweep = (runtime, MODE) =>
    project.ordeal(
      [
        'sweep',
        '--level',
        'races',
        '--points',
        'events',
        '--nemesis',
        'kill',
        '--runtime',
        runtime,
      ],
      { MODE },
    );

  it(
    'names the operation and the function that lose writes',
    async () => {
      const { stdout, stderr, exitCode } = await sweep('process', 'unlocked-trim');
      expect(stdout, stderr).toMatch(/if `trim` runs while `trim_records` is delayed/);
      expect(stdout).toMatch(/occurred on [23] of 3 fresh clusters/);
      expect(stdout).toMatch(/^ {2}checked +\d+ races: \d+ violated/m);
      expect(exitCode).toBe(1);
    },
    TIMEOUT_MS,
  );

  nightlyTest(
    'passes the correct server in Docker',
    async () => {
      const { stdout, stderr, exitCode } = await sweep('docker', 'safe');
      expect(stdout, stderr).toMatch(/delayed [1-9]\d* of \d+ rare function/);
      expect(exitCode, stdout).toBe(0);
    },
    TIMEOUT_MS,
  );
});
