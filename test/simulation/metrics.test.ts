// Who watches a simulation does not change it.

import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { RunFile } from '../../src/run/stored/stored-run.ts';
import type { RunSpec } from '../../src/run/types.ts';
import { simulate } from '../support/bundled.ts';
import { raftKvSpec, twoPhaseCommitSpec } from '../support/run-spec.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const folder = temporaryFolder('sim-metrics');

/** What is stored of a run that does not depend on the host. */
async function storedOf(spec: RunSpec, readMetrics: boolean): Promise<Record<string, string>> {
  const directory = join(folder, `${spec.system}-${readMetrics}`);
  mkdirSync(directory);
  await simulate(spec, { directory, readMetrics, keepMessages: true });
  const hasMetrics = existsSync(join(directory, RunFile.metrics));
  expect(hasMetrics).toBe(readMetrics);
  const { history, faults, status, messages } = RunFile;
  return Object.fromEntries(
    [history, faults, status, messages].map((file) => [
      file,
      readFileSync(join(directory, file), 'utf8'),
    ]),
  );
}

it.each([raftKvSpec(), twoPhaseCommitSpec()])(
  'a simulation of $system is the same, byte for byte, with and without metrics',
  async (spec) => {
    const watched = await storedOf(spec, true);
    expect(watched[RunFile.history]?.length).toBeGreaterThan(100_000);
    expect(await storedOf(spec, false)).toEqual(watched);
  },
);
