// The second step from a request to a spec: fills in every setting that is still missing. This is
// the only place where a request becomes a `RunSpec`. It is a pure function.

import { isBuiltIn } from '../../workloads/index.ts';
import { UsageError } from '../base/errors.ts';
import type { Nemesis } from '../faults/vocabulary/nemesis.ts';
import { deploymentFor, hasServers } from '../registry/node-kind.ts';
import { defaultNemeses, runDefaults } from '../run/defaults.ts';
import { statedGuarantee } from '../run/judging/guarantee.ts';
import { secretNotes } from '../run/secrets/known-secrets.ts';
import type { RunSpec } from '../run/types.ts';
import { ignoredSettings } from '../runtime/deployment/check-settings.ts';
import type { FaultPlan } from '../runtime/faults.ts';
import type { Capabilities, RuntimeName } from '../runtime/types.ts';
import { type DrawnSetting, drawLoad } from '../search/load.ts';
import type { Roughness } from '../search/swarm.ts';
import { nodeNames } from '../system/node-names.ts';
import { neededVariables } from '../system/variables.ts';
import { checkAttached } from './check-attached.ts';
import type { Chosen } from './choose-parts.ts';
import { lengthOf, paceOf, suppliedLoad } from './load-settings.ts';
import type { RunSettings } from './request.ts';
import { supportsStandby } from './standby-clients.ts';

/** The inputs of a spec that do not come from the request. */
export interface Surroundings {
  readonly runtime: RuntimeName;
  /** Null if they are not known, or if the spec must be the same on every machine. */
  readonly capabilities: Capabilities | null;
  /** Used if the request has no seed. */
  readonly seed: number;
}

export interface PlannedRun {
  readonly spec: RunSpec;
  readonly nemeses: readonly Nemesis[];
  /** For the user: the default nemeses and the settings that were left out, and why. */
  readonly notes: readonly string[];
  readonly roughness: Roughness;
  /** The settings that the request left out, which a swarm samples for each seed. */
  readonly open: readonly DrawnSetting[];
}

/** The maximum of `--ops-per-key`, which keeps the key for hours. */
const SINGLE_KEY = { keys: 1, operationsPerKeyMax: 1_000_000 };

function hasSingleKey({ system, workload }: Chosen): boolean {
  return system.singleKeyWorkloads?.includes(workload.name) ?? false;
}

export function canWriteOnce(system: Chosen['system'], workload: string): boolean {
  return workload === 'register' && !system.singleKeyWorkloads?.includes(workload);
}

/** Throws a `UsageError` if the request needs another runtime. */
export function makeSpec(
  chosen: Chosen,
  { runtime, capabilities, seed }: Surroundings,
): PlannedRun {
  const { request, inherited, system, nodes, options, finding } = chosen;
  if (runtime === 'attach' || runtime === 'kubernetes') checkAttached(chosen, runtime);
  const roughness = roughnessOf(request, runtime);
  const { nemeses, notes } =
    chosen.nemeses === null
      ? defaultNemeses(capabilities, { system, nodes, options })
      : { nemeses: chosen.nemeses, notes: [] };
  const isSearch = request.seeds !== undefined;
  const names = system.nodes.names?.(nodes);
  const stated = statedGuarantee(system, chosen);
  const { availability = stated?.availability, txnLengthMax, likeMaelstrom = false } = request;
  const recoveryMs =
    request.recoveryMs ?? (likeMaelstrom ? runDefaults.maelstromRecoveryMs : undefined);
  const variables = neededVariables(system.variables?.());
  const concurrency = suppliedLoad(chosen).concurrency ?? runDefaults.concurrency;
  const { standbyClients } = request;
  const keyDefaults = hasSingleKey(chosen) ? SINGLE_KEY : runDefaults;
  const shape = {
    ...(txnLengthMax !== undefined && { txnLengthMax }),
    ...(request.writeOnce &&
      canWriteOnce(system, chosen.workload.name) && { writeOnce: true as const }),
  };
  const spec: RunSpec = {
    system: system.name,
    workload: chosen.workload.name,
    nemesis: nemeses.map(({ name }) => name),
    ...tentativeDefaults(chosen, nemeses, runtime),
    runtime,
    nodes,
    ...(names === undefined ? {} : { names }),
    ...(chosen.program === undefined ? {} : { program: chosen.program }),
    ...(chosen.zones === undefined ? {} : { zones: chosen.zones }),
    concurrency: Math.max(concurrency, clientsNeeded(chosen)),
    ...(standbyClients !== undefined && supportsStandby(chosen) && { standbyClients }),
    ...paceOf(chosen, roughness === 'calm'),
    ...lengthOf(chosen, roughness === 'calm', capabilities),
    seed: request.seed ?? seed,
    bugs: chosen.bugs.map(({ name }) => name),
    ...(finding === null ? {} : { finding: finding.name }),
    keys: request.keys ?? inherited.keys ?? keyDefaults.keys,
    operationsPerKeyMax: request.operationsPerKeyMax ?? keyDefaults.operationsPerKeyMax,
    ...(chosen.settings === undefined ? {} : { settings: chosen.settings }),
    ...(availability === undefined ? {} : { availability }),
    ...(Object.keys(shape).length === 0 ? {} : { shape }),
    ...(likeMaelstrom ? { likeMaelstrom } : {}),
    ...(recoveryMs === undefined ? {} : { recoveryMs }),
    ...detectorsOf(chosen, runtime),
    options,
    ...(variables.length === 0 ? {} : { variables }),
    plan: planOfFinding(chosen),
    // A search samples the profile and the load for each of its seeds.
    profile: roughness === 'calm' || isSearch ? null : roughness,
    script: null,
    stopOnViolation: request.stopOnViolation ?? false,
    ...(request.invariants === false ? { invariants: false } : {}),
    liveness:
      request.liveness ??
      inherited.liveness ??
      stated?.liveness ??
      (runtime === 'sim' ? 'core' : 'none'),
  };
  const open = roughness === 'calm' ? [] : openSettings(chosen);
  return {
    spec: isSearch ? spec : drawLoad(spec, open, system),
    nemeses,
    notes: [
      ...notes,
      ...(spec.concurrency > concurrency
        ? [`using ${spec.concurrency} clients instead of ${concurrency}, so that each node has one`]
        : []),
      ...(request.nemesisIntervalMs !== undefined && (request.plan ?? spec.plan) !== null
        ? ['--nemesis-interval is ignored: the run has a written fault plan']
        : []),
      ...(request.writeOnce && !shape.writeOnce
        ? ['--write-once is ignored: it needs the workload register, with several keys']
        : []),
      ...(standbyClients !== undefined && !supportsStandby(chosen)
        ? [
            `--standby-clients is ignored: the load of workload ${spec.workload} does not support it`,
          ]
        : []),
      ...unusedAllowances(chosen),
      ...secretNotes(spec, chosen),
      ...(capabilities === null ? [] : settingNotes(system, spec)),
    ],
    roughness,
    open,
  };
}

/** Throws a `UsageError` if the request is for short detectors, and the system has none. */
function detectorsOf(
  { system, request }: Chosen,
  runtime: RuntimeName,
): Pick<RunSpec, 'failureDetectors'> {
  // Waits in virtual time cost nothing.
  const detectors = runtime === 'sim' ? undefined : system.failureDetectors;
  if (detectors === undefined && request.failureDetectors === 'short') {
    throw new UsageError({
      message: `--failure-detectors short: Ordeal cannot shorten the timeouts of ${system.name} on the ${runtime} runtime`,
      hint: 'omit this flag; see docs/reference/failure-detectors.md for the supported servers',
    });
  }
  const mode = detectors && (request.failureDetectors ?? detectors.mode);
  return mode === undefined ? {} : { failureDetectors: mode };
}

/** These only relax a check. For the other settings, see `uncheckedGuarantees`. */
function unusedAllowances(chosen: Chosen): readonly string[] {
  const { system, workload } = chosen;
  const stated = statedGuarantee(system, chosen);
  return (['bufferedWrites', 'negativeBalances'] as const)
    .filter((name) => stated?.[name] === true && !workload.settings?.includes(name))
    .map((name) => `the config's ${name} does not apply to workload ${workload.name}`);
}

/** Only an attempt shows whether the clock of a real server can be shifted. */
function tentativeDefaults(
  { system, nemeses: requested }: Chosen,
  nemeses: readonly Nemesis[],
  runtime: RuntimeName,
): Pick<RunSpec, 'tentativeNemeses'> {
  if (requested !== null || system.usualNemeses !== undefined) return {};
  if (runtime === 'sim' || !hasServers(system)) return {};
  return nemeses.some(({ name }) => name === 'clock') ? { tentativeNemeses: ['clock'] } : {};
}

/** Notes on the settings of the system's servers that the runtime ignores. */
export function settingNotes(system: Chosen['system'], spec: RunSpec): readonly string[] {
  const deployment = deploymentFor(system, spec);
  return deployment === null ? [] : ignoredSettings(deployment);
}

/** A user's cluster needs a client on each node. A custom workload may rely on its number of clients. */
export function clientsNeeded({ system, workload, request, nodes, options }: Chosen): number {
  const isExact =
    !isBuiltIn(workload) && (request.concurrency ?? system.load?.concurrency) !== undefined;
  if (isExact || request.likeMaelstrom || workload.needsNoClient) return 1;
  if (system.recovery?.isApplication && system.roles.length === 0) return 1;
  return (
    system.clientNodes?.(system.nodes.names?.(nodes) ?? nodeNames({ nodes }), options).length ?? 1
  );
}

/** Throws a `UsageError` on Docker, where messages do not pass through the harness. */
export function refuseUnseenMessages(runtime: RuntimeName): void {
  if (runtime !== 'docker') return;
  throw new UsageError({
    message:
      '--messages is not supported on the docker runtime, where Ordeal does not relay the messages',
    hint: 'add --runtime process or --runtime sim',
  });
}

/** The fixed plan of the finding, cut to the requested time limit. Null if none of it applies. */
function planOfFinding({ finding, request }: Chosen): FaultPlan | null {
  if (finding?.plan === undefined) return null;
  const { nemesis = finding.nemesis, timeLimitMs = Number.POSITIVE_INFINITY } = request;
  if (String(nemesis.toSorted()) !== String(finding.nemesis.toSorted())) return null;
  const plan = finding.plan
    .filter(({ at }) => at < timeLimitMs)
    .map((fault) => ({ ...fault, until: Math.min(fault.until, timeLimitMs) }));
  // An empty plan would mean that no faults were requested.
  return plan.length === 0 && finding.plan.length > 0 ? null : plan;
}

function roughnessOf(request: RunSettings, runtime: RuntimeName): Roughness {
  const { seeds, world, messages, bail } = request;
  if (messages === true) refuseUnseenMessages(runtime);
  if (runtime === 'sim') return world ?? (seeds === undefined ? 'calm' : 'swarm');
  const flag = [
    seeds === undefined ? null : '--seeds',
    world === undefined ? null : '--world',
    bail === true ? '--bail' : null,
  ].find((each) => each !== null);
  if (flag === undefined) return 'calm';
  throw new UsageError({
    message: `${flag} needs virtual time, which the ${runtime} runtime does not have`,
    hint: 'add --runtime sim',
  });
}

export function openSettings(chosen: Chosen): readonly DrawnSetting[] {
  const { request, system, bugs, finding } = chosen;
  // A planted bug or a finding runs with the settings that are known to show it.
  if (bugs.length > 0 || finding !== null) return [];
  const has = (...names: readonly (keyof RunSettings)[]): boolean =>
    names.some((name) => request[name] !== undefined);
  const isStated = statedGuarantee(system, chosen) !== null;
  // A config has settings for each of its workloads, whereas a flag is meant for this one.
  const hasSettings =
    chosen.settings !== undefined &&
    (!isStated ||
      has('consistency', 'bufferedWrites', 'negativeBalances', 'atLeastOnce') ||
      has('maxStalenessMs', 'maxVersionsBehind'));
  // The guarantees of a bundled system can depend on both its options and its number of nodes.
  const isSettled =
    !isStated && system.promises !== undefined && Object.keys(chosen.options).length > 0;
  // All seeds of a search share one regular plan, and a plan names nodes.
  const sharesPlan = has('seeds') && has('nemesisIntervalMs');
  const load = suppliedLoad(chosen);
  const isFixed: { readonly [Setting in DrawnSetting]: boolean } = {
    workload: has('workload') || hasSettings || request.stopOnViolation === true,
    nemesis: has('nemesis', 'plan'),
    nodes: has('nodes', 'nodeNames', 'plan', 'zones') || isSettled || sharesPlan,
    concurrency: load.concurrency !== undefined,
    rate: load.rate !== undefined,
    keys: has('keys') || hasSingleKey(chosen),
    operationTimeoutMs: load.operationTimeoutMs !== undefined,
    shape: has('txnLengthMax', 'writeOnce'),
    options: false,
  };
  return (Object.keys(isFixed) as DrawnSetting[]).filter((setting) => !isFixed[setting]);
}
