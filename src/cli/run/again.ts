// A stored run of containers or processes, made ready to be run again: as it was, or with less of
// everything. Its plan is carried out once more, whatever the nemeses would draw today.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { hostTimestamp } from '../../base/clock.ts';
import { checkCapabilities } from '../../faults/capabilities.ts';
import { executeRun, executionOf } from '../../launch/execute.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import type { Registry } from '../../registry/registry.ts';
import { span } from '../../report/line.ts';
import { partsOf } from '../../run/parts.ts';
import { createRunDirectory, RunFile, type StoredRun } from '../../run/stored/stored-run.ts';
import type { RunObserver, RunOutcome, RunSpec } from '../../run/types.ts';
import { chooseRuntime } from '../../runtime/choose-runtime.ts';
import { readPlanFile } from '../../spec/plan-file.ts';
import type { CommandContext } from '../command.ts';
import { continueInside } from '../continue-inside.ts';
import { listUnhealedAtExit } from './unhealed.ts';

export interface Again {
  /** That of the stored run, with its plan written out. */
  readonly spec: RunSpec;
  /** Runs a spec of the same system in a folder of its own. Rejects like `executeRun`. */
  perform(spec: RunSpec, options: PerformOptions): Promise<RunOutcome>;
}

interface PerformOptions {
  readonly observer: RunObserver;
  readonly signal: AbortSignal;
  readonly keepMessages?: boolean;
  /** What there is of a run that was ended early is removed; else it is kept. */
  readonly onlyWhole?: boolean;
}

/** Throws an `OrdealError` where the run cannot be repeated here: then nothing was started. */
export async function prepareAgain(
  { output }: CommandContext,
  { directory, test }: StoredRun,
  { registry, out }: { readonly registry: Registry; readonly out: string },
): Promise<Again> {
  const { system } = partsOf(test.spec, registry);
  const path = join(directory, RunFile.plan);
  const plan = readPlanFile(path, { ...test.spec, system });
  const kind = nodeKindOf(system, test.spec);
  const { runtime } = await chooseRuntime(test.spec.runtime, [kind], {
    mayAttach: true,
    progress: (text) => output.progress([span('dim', 'note  '), ` ${text}`]),
    continueInside,
  });
  if (runtime.name === 'attach') listUnhealedAtExit(output);
  checkCapabilities(plan, await runtime.capabilities(kind), runtime.name, path);
  return {
    spec: { ...test.spec, plan },
    async perform(spec, { onlyWhole = false, keepMessages, signal, observer }) {
      const folder = createRunDirectory(out, spec.system, hostTimestamp(), spec.seed);
      try {
        const execution = executionOf(spec, registry, { messages: keepMessages });
        return await executeRun({ ...execution, runtime, directory: folder, signal }, observer);
      } catch (error) {
        if (onlyWhole) rmSync(folder, { recursive: true, force: true });
        throw error;
      }
    },
  };
}
