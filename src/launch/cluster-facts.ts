// Starts a cluster only to read its facts, and removes it again.

import { ownerName } from '../base/host/owner.ts';
import type { JsonObject } from '../base/json.ts';
import { packageVersion } from '../base/package-root.ts';
import { withRedaction } from '../run/run.ts';
import { performRun } from '../run/stages/perform.ts';
import { prepareRun } from '../run/stages/prepare.ts';
import type { RunSpec } from '../run/types.ts';
import { startReaper } from '../runtime/lifecycle/reaper.ts';
import type { Execution } from './execute.ts';
import { idleWorkload } from './idle-workload.ts';

interface Launch extends Pick<Execution, 'runtime' | 'signal'> {
  readonly chosen: Pick<Execution['chosen'], 'system' | 'workload'>;
  readonly note: (text: string) => void;
}

/** Stores no run. Rejects like `runTest` if the cluster does not start. */
export async function readClusterFacts(
  { exploration: _exploration, ...requested }: RunSpec,
  { chosen, runtime, signal, note }: Launch,
): Promise<JsonObject> {
  const spec: RunSpec = { ...requested, plan: [] };
  const dependencies = {
    ...{ runtime, signal, system: chosen.system, workload: idleWorkload(chosen), nemeses: [] },
    ...{ directory: null, observer: { warning: note }, readMetrics: false },
    version: packageVersion(),
  };
  note(`deploying ${spec.system} once to identify its images and charts`);
  const dismissReaper = startReaper({ owner: ownerName(), runtime: runtime.name }, note);
  try {
    return await withRedaction(spec, dependencies, async (redacting) => {
      const run = await prepareRun(spec, redacting);
      const { cluster } = await performRun(run, () => Promise.resolve());
      return cluster.facts;
    });
  } finally {
    dismissReaper();
  }
}
