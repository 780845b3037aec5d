// A run in containers may have to build its image first, which takes longer than many a run. It has
// its folder before that, so that one that is killed meanwhile can be seen.

import { existsSync, readdirSync, rmdirSync, rmSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { hostTimestamp } from '../../base/clock.ts';
import { ownerName } from '../../base/owner.ts';
import {
  createRunDirectory,
  RUN_FORMAT,
  RunFile,
  type StoredTest,
  writeRunFile,
} from '../../run/stored-run.ts';
import type { Capabilities, Capability, RuntimeName } from '../../runtime/types.ts';
import type { RunOptions } from './options.ts';
import { type Chosen, makeSpec } from './spec.ts';

/** What decides a run before its plan is known. */
interface Beginning {
  readonly runtime: RuntimeName;
  readonly version: string;
  readonly seed: number;
}

/** Makes the folder of a run, then its plan. Rejects as `plan` does, and leaves no folder then. */
export async function planListed<T>(
  chosen: Chosen,
  options: RunOptions,
  { runtime, version, seed }: Beginning,
  plan: () => Promise<T>,
): Promise<{ readonly planned: T; readonly directory: string }> {
  const startedAt = hostTimestamp();
  const around = { runtime, capabilities: notYetKnown(), plan: null } as const;
  const { spec } = makeSpec(chosen, options, { ...around, drawSeed: () => seed });
  const parents = [resolve(options.out, spec.system), resolve(options.out)];
  const made = parents.filter((path) => !existsSync(path));
  const directory = createRunDirectory(options.out, spec.system, startedAt, seed);
  const test: StoredTest = {
    ...{ format: RUN_FORMAT, version, runId: basename(directory), startedAt, owner: ownerName() },
    ...{ spec, capabilities: around.capabilities, facts: {} },
  };
  try {
    writeRunFile(directory, RunFile.test, test);
    return { planned: await plan(), directory };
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
