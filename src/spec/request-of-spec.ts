// The inverse of `makeSpec`: the request that gives a spec again. It names the defaults too, so
// that it keeps its meaning when they change.

import type { RunSpec } from '../run/types.ts';
import type { SpecSettings } from './request.ts';

/** Fields that the seed and the other settings decide, so a request does not name them. */
type Derived = 'steadyClocks' | 'promptNetwork';

/** Fields that only shrinking and hunts set. `ordeal replay` reproduces such runs. */
type ReplayOnly = 'script' | 'branches' | 'fates' | 'nodeReads';

export function settingsOfSpec(spec: Omit<RunSpec, 'system' | Derived | ReplayOnly>): SpecSettings {
  const {
    runtime,
    nodes,
    names,
    program,
    zones,
    workload,
    nemesis,
    // The request names them, so a repetition does not pass without them.
    tentativeNemeses: _tentativeNemeses,
    timeLimitMs,
    baseTimeLimitMs,
    lateStartMs = 0,
    // It follows from the nemeses, if there is no time limit.
    coversFaults: _coversFaults,
    rate,
    concurrency,
    standbyClients,
    keys,
    operationsPerKeyMax,
    operationTimeoutMs,
    toDerive = [],
    // The derived timeout is long enough for the same rehearsal.
    rehearsalTimeoutMs: _rehearsalTimeoutMs,
    settings = {},
    shape,
    availability,
    likeMaelstrom,
    recoveryMs,
    stopOnViolation,
    failureDetectors,
    options,
    bugs,
    finding,
    plan,
    liveness = 'none',
    invariants,
    profile,
    seed,
    // They follow from the config and the environment.
    variables: _variables,
    // An exploring run stores the faults that it chose as its plan.
    exploration: _exploration,
    ...unhandled
  } = spec;
  // A new field of `RunSpec` fails to compile here until it is handled above.
  unhandled satisfies Record<string, never>;
  const { maxStaleness, ...workloadSettings } = settings;
  const generatedLimitMs = baseTimeLimitMs === undefined ? timeLimitMs - lateStartMs : undefined;
  const mayDefaultToCore = runtime === 'sim' || bugs.length > 0 || finding !== undefined;
  return {
    runtime,
    nodes,
    nodeNames: names,
    image: program?.kind === 'image' ? program.name : undefined,
    binary: program?.kind === 'command' ? program.path : undefined,
    zones,
    workload,
    nemesis,
    // An explicit limit would turn the scaling off.
    timeLimitMs: plan === null ? generatedLimitMs : timeLimitMs,
    rate: toDerive.includes('rate') ? undefined : rate,
    concurrency,
    standbyClients,
    keys,
    operationsPerKeyMax,
    operationTimeoutMs: toDerive.includes('operationTimeoutMs') ? undefined : operationTimeoutMs,
    ...workloadSettings,
    maxStalenessMs: maxStaleness,
    writeOnce: shape?.writeOnce,
    txnLengthMax: shape?.txnLengthMax,
    availability,
    likeMaelstrom,
    recoveryMs,
    stopOnViolation,
    failureDetectors,
    options,
    bugs,
    finding,
    plan: plan ?? undefined,
    liveness: mayDefaultToCore || liveness !== 'none' ? liveness : undefined,
    invariants,
    // A profile that is written out in full can only be replayed.
    world: profile === 'swarm' ? profile : undefined,
    seed,
  };
}
