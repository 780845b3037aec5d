// One simulated run, from its spec alone: what a search, a replay, a shrinking and a self-test have
// in common.

import type { JsonObject } from '../base/json.ts';
import { packageVersion } from '../base/package-root.ts';
import { createBranchingRandom, createRandom } from '../base/random.ts';
import { hasServers } from '../registry/node-kind.ts';
import type { Registry } from '../registry/registry.ts';
import { readsMetrics } from '../run/dependencies.ts';
import { partsOf } from '../run/parts.ts';
import { runTest } from '../run/run.ts';
import type { Branch, RunObserver, RunOutcome, RunSpec } from '../run/types.ts';
import type { RecordMessage } from '../runtime/observation/message-trace.ts';
import { DEFAULT_SIM_PROFILE, type SimProfile } from '../runtime/sim/profile.ts';
import type { SimOptions } from '../runtime/sim/sim-options.ts';
import { createSimRuntime } from '../runtime/sim/sim-runtime.ts';
import { hostClients } from './hosted/host-clients.ts';
import { drawProfile, intensityOf } from './swarm.ts';

export interface SimulateOptions {
  readonly registry: Registry;
  /** An existing folder of its own for the run; absent: nothing is kept. */
  readonly directory?: string;
  readonly observer?: RunObserver;
  readonly signal?: AbortSignal;
  /** Stores every message in the run's `messages.jsonl`. Needs a folder. */
  readonly keepMessages?: boolean;
  /** Whether nodes are asked what they count and measure; absent: they are. */
  readonly readMetrics?: boolean;
  /** Whether operations are tallied, which no verdict depends on; absent: they are. */
  readonly tally?: boolean;
  /** Servers only: detects requests that a client sends after an indeterminate result. */
  readonly watchClients?: boolean;
  /** Told of every message, in order. */
  readonly onMessage?: RecordMessage;
  /** Called with the cluster's facts, once it has started. */
  readonly onFacts?: (facts: JsonObject) => void;
  readonly onCall?: SimOptions['onCall'];
  /** Lets a debugger attach to one Node.js process. */
  readonly inspect?: SimOptions['inspect'];
}

/** The world of a run, with nothing left to draw. */
export function profileOf(spec: RunSpec): SimProfile {
  const { profile, seed } = spec;
  if (profile === 'swarm') return drawProfile('swarm', seed, spec);
  return profile ?? DEFAULT_SIM_PROFILE;
}

/** The same run up to this branch; what branched it later is undone. */
export function branchedAt(spec: RunSpec, branch: Branch): RunSpec {
  const before = (spec.branches ?? []).filter(({ at }) => at < branch.at);
  return { ...spec, branches: [...before, branch] };
}

/** What a run draws from, and when that changes. */
function streamsOf({ seed, branches = [] }: RunSpec) {
  if (branches.length === 0) return { random: createRandom(seed), appointments: [] };
  const { root, branch } = createBranchingRandom(seed);
  const appointments = branches.map(({ at, salt }) => ({ at, act: () => branch(salt) }));
  return { random: root, appointments };
}

/** Runs a spec in virtual time. The same spec gives the same history, byte for byte. */
export async function simulate(spec: RunSpec, options: SimulateOptions): Promise<RunOutcome> {
  const { directory } = options;
  const parts = partsOf(spec, options.registry);
  const { random, appointments } = streamsOf(spec);
  const { observer = {}, readMetrics = true, tally = true } = options;
  const told = { directory: directory ?? null, observer, readMetrics };
  const runtime = createSimRuntime({
    profile: profileOf(spec),
    keepLogs: directory !== undefined,
    measures: readsMetrics(told),
    random,
    appointments,
    openImage: async (request) =>
      (await import('../runtime/docker/extract/open-image.ts')).openImage(request),
    onCall: options.onCall,
    ...(options.inspect && { inspect: options.inspect }),
    ...(spec.fates === undefined ? {} : { fates: spec.fates }),
  });
  return runTest(spec, {
    ...parts,
    random,
    intensity: intensityOf(spec),
    runtime,
    ...(hasServers(parts.system) && hostClients(parts, runtime, options.inspect)),
    ...told,
    watchClients: options.watchClients === true && hasServers(parts.system),
    tally,
    onFacts: options.onFacts,
    signal: options.signal ?? new AbortController().signal,
    version: packageVersion(),
    ...(options.keepMessages === undefined ? {} : { keepMessages: options.keepMessages }),
    ...(options.onMessage === undefined ? {} : { onMessage: options.onMessage }),
  });
}
