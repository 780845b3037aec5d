// A run in containers may have to build its image first, which takes longer than many a run. It has
// its folder before that, so that one that is killed meanwhile can be seen.

import { existsSync, readdirSync, rmdirSync, rmSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { hostTimestamp } from '../base/clock.ts';
import { ownerName } from '../base/host/owner.ts';
import { buildCommit, packageVersion } from '../base/package-root.ts';
import { randomSeed } from '../base/random.ts';
import { runDefaults } from '../run/defaults.ts';
import {
  createRunDirectory,
  RUN_FORMAT,
  RunFile,
  type StoredTest,
  writeRunFile,
} from '../run/stored/stored-run.ts';
import type { Capabilities, Capability, Runtime } from '../runtime/types.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import { requireDataDirectories } from '../spec/keep-data.ts';
import { makeSpec, type PlannedRun } from '../spec/make-spec.ts';
import { planRun } from '../spec/plan-run.ts';

export interface ReservedRun {
  readonly planned: PlannedRun;
  /** Null for a simulation, which starts at once and gets its directory then. */
  readonly directory: string | null;
}

/** Creates the run's directory, then plans the run. Rejects like `planRun`, leaving no directory. */
export async function reserveRun(
  chosen: Chosen,
  runtime: Pick<Runtime, 'name' | 'capabilities'>,
): Promise<ReservedRun> {
  const { seed = randomSeed(), out = runDefaults.out } = chosen.request;
  if (chosen.request.keepData === true) requireDataDirectories(chosen, runtime.name);
  if (runtime.name === 'sim') {
    return { planned: await planRun(chosen, runtime, seed), directory: null };
  }
  const startedAt = hostTimestamp();
  const { spec } = makeSpec(chosen, { runtime: runtime.name, capabilities: null, seed });
  const parents = [resolve(out, spec.system), resolve(out)];
  const made = parents.filter((path) => !existsSync(path));
  const directory = createRunDirectory(out, spec.system, startedAt, seed);
  const test: StoredTest = {
    format: RUN_FORMAT,
    version: packageVersion(),
    commit: buildCommit(),
    runId: basename(directory),
    startedAt,
    owner: ownerName(),
    spec,
    capabilities: notYetKnown(),
    facts: {},
  };
  try {
    writeRunFile(directory, RunFile.test, test);
    return { planned: await planRun(chosen, runtime, seed), directory };
  } catch (error) {
    rmSync(directory, { recursive: true, force: true });
    // Another run may be in there by now.
    for (const path of made) if (readdirSync(path).length === 0) rmdirSync(path);
    throw error;
  }
}

function notYetKnown(): Capabilities {
  const capability: Capability = {
    available: false,
    reason: 'the run was still being prepared',
    remedy: 'run it again',
  };
  return {
    kill: capability,
    pause: capability,
    'cut-links': capability,
    'lose-messages': capability,
    'skew-clock-offset': capability,
    'skew-clock-rate': capability,
  };
}
