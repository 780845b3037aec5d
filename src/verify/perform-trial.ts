// Executes the trials of a reproduction as ordinary runs.

import { checkCapabilities } from '../faults/capabilities.ts';
import { executeRun, executionOf } from '../launch/execute.ts';
import { nodeKindOf } from '../registry/node-kind.ts';
import type { Registry } from '../registry/registry.ts';
import { partsOf } from '../run/parts.ts';
import type { RunSpec } from '../run/types.ts';
import type { Runtime } from '../runtime/types.ts';
import type { Perform } from '../search/trials/run-trials.ts';

export interface TrialPlace {
  readonly registry: Registry;
  readonly runtime: Runtime;
  readonly createDirectory: (spec: RunSpec) => string;
}

/** Rejects with a `CapabilityError` that names `source` if the runtime cannot inject the faults. */
export async function preparePerform(
  planned: RunSpec,
  source: string,
  { registry, runtime, createDirectory }: TrialPlace,
): Promise<Perform> {
  const kind = nodeKindOf(partsOf(planned, registry).system, planned);
  checkCapabilities(planned.plan ?? [], await runtime.capabilities(kind), runtime.name, source);
  return (spec, { observer, signal }) =>
    executeRun(
      { ...executionOf(spec, registry), runtime, directory: createDirectory(spec), signal },
      observer,
    );
}
