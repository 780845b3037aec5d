// Nodes as containers of a Docker engine: real processes, real network, real clocks, real disks.
// Counterpart: Jepsen's docker set-up, without SSH, privileged containers or a registry.

import { CapabilityError, HarnessError, InterruptedError } from '../../base/errors.ts';
import { untilAborted } from '../../base/until-aborted.ts';
import { offered } from '../deployment/abilities.ts';
import { addressObstacle } from '../deployment/address-changes.ts';
import { Deployment } from '../deployment/deployment.ts';
import {
  serverCapabilities,
  serverClock,
  serverOf,
  triedClock,
  withPlace,
} from '../deployment/server-capabilities.ts';
import { FUSE, storageCapabilities, withMountTrials } from '../disk/capabilities.ts';
import { needsControlGroups, withPressure } from '../host/with-pressure.ts';
import type { NodeKind } from '../implementation.ts';
import type { ClockObstacle } from '../sandbox/clock/clock-trial.ts';
import type { Facilities } from '../sandbox/facilities.ts';
import {
  fromFacility,
  linkCapabilities,
  meansFor,
  UNTRANSLATED_COPIES,
} from '../sandbox/mechanisms.ts';
import { NODE_COUNT_MAX } from '../sandbox/subnet.ts';
import { THIS_HOST, tracingCapability } from '../sandbox/tracing/capability.ts';
import type { Capabilities, Capability, Cluster, ClusterSpec, Runtime } from '../types.ts';
import { tryEngineClock } from './clocks/clock-trial.ts';
import { emulatedClock } from './clocks/emulated-clock.ts';
import { DockerCluster } from './cluster.ts';
import { call, type Engine, engineLost, findEngine, pingEngine } from './engine/engine.ts';
import { engineUsage } from './engine/engine-usage.ts';
import { findImage } from './images/find-image.ts';
import { ensureNodeImage, type NodeImage } from './images/node-image.ts';
import { findPayload, type Payload } from './images/package-files.ts';
import { ServerImages } from './images/server-image.ts';
import { tryEngineMount } from './storage/disk-container.ts';

export interface DockerRuntimeOptions {
  /** Found by `findEngine()` where absent. */
  readonly engine?: Engine;
  /** Told, in a few words, what takes long: building the image. */
  readonly progress?: (text: string) => void;
  /** What goes into the image; the built package's files where absent. */
  readonly payload?: Payload;
}

export function createDockerRuntime(options: DockerRuntimeOptions = {}): Runtime {
  // All is found once: the plan is checked against it before the cluster is started with it.
  let prepared: Promise<Prepared> | null = null;
  const ready = (): Promise<Prepared> => {
    prepared ??= prepare(options);
    return prepared;
  };
  const runtime: Runtime = {
    name: 'docker',
    capabilities: async (kind) =>
      offered('docker', kind.kind, await findCapabilities(await ready(), kind)),
    usage: async () => engineUsage((await ready()).engine),
    images: {
      prepare: async (process) => (await (await ready()).servers.of(process)).id,
      find: async (name) => (await findImage((await ready()).engine, name))?.Id ?? null,
    },
    start: async (spec, signal) => startCluster(await ready(), spec, signal),
  };
  return withMountTrials(runtime, async (trial) => {
    const { engine, image } = await ready();
    await tryEngineMount(engine, image.id, trial);
  });
}

async function findCapabilities(
  { engine, image, pause, servers, tryClock }: Prepared,
  kind: NodeKind,
): Promise<Capabilities> {
  if (kind.kind === 'program') return describeCapabilities(image.facilities, pause);
  const server = serverOf(kind);
  const deployment = new Deployment(server, 'docker');
  const members = deployment.all();
  // The other images are prepared side by side, when their nodes start.
  for (const first of members.slice(0, 1)) await withPlace(server, () => servers.prepare(first));
  const emulated = await emulatedClock(engine, deployment);
  const clock = emulated ?? (await triedClock(serverClock(server, engine.architecture), tryClock));
  const fixed = members.flatMap(({ fixedAddresses = [] }) => fixedAddresses);
  const isFixed = [...(server.subnets ?? []), ...fixed].length > 0;
  const usesTee = meansFor('duplicate-messages', image.facilities) === 'tee';
  return {
    ...serverCapabilities(clock, describeCapabilities(image.facilities, pause, false)),
    ...(isFixed && usesTee && { 'duplicate-messages': UNTRANSLATED_COPIES }),
    'trace-functions': tracingCapability({
      host: THIS_HOST,
      architecture: engine.architecture,
      hasEmulatedNode: emulated !== null,
    }),
    'change-address':
      addressObstacle(deployment) ?? fromFacility(image.facilities.found.addresses, IPROUTE_REMEDY),
  };
}

interface Prepared {
  readonly servers: ServerImages;
  readonly engine: Engine;
  readonly image: NodeImage;
  readonly pause: Capability;
  readonly tryClock: () => Promise<ClockObstacle | null>;
}

async function prepare(options: DockerRuntimeOptions): Promise<Prepared> {
  let { engine } = options;
  if (engine === undefined) {
    const search = await findEngine();
    if (!search.found) throw new HarnessError({ message: search.reason, hint: search.remedy });
    engine = search.engine;
  }
  const payload = options.payload ?? findPayload();
  const progress = options.progress ?? (() => undefined);
  const [image, pause] = await Promise.all([
    ensureNodeImage(engine, payload, progress),
    canPause(engine),
  ]);
  let clockTrial: Promise<ClockObstacle | null> | null = null;
  const tryClock = (): Promise<ClockObstacle | null> => {
    clockTrial ??= tryEngineClock(engine, image.id);
    return clockTrial;
  };
  return { engine, image, pause, tryClock, servers: new ServerImages(engine, progress) };
}

/**
 * What faults can be carried out with what works in sandboxes. `hostsPrograms`: the nodes are
 * programs of ours, which ask their host for the time, so that the host can stand in for
 * libfaketime; anybody else's node cannot be told.
 */
export function describeCapabilities(
  facilities: Facilities,
  pause: Capability,
  hostsPrograms = true,
): Capabilities {
  const { found } = facilities;
  const skew: Capability =
    hostsPrograms && !found.faketime.works
      ? { available: true, mechanism: 'node host clock' }
      : fromFacility(found.faketime, FAKETIME_REMEDY);
  return {
    kill: KILL,
    pause,
    'limit-resources': pause.available
      ? { available: true, mechanism: 'control group' }
      : { ...pause, reason: 'a rootless engine cannot limit containers with cgroup v1' },
    ...linkCapabilities(facilities),
    'skew-clock-offset': skew,
    'skew-clock-rate': skew,
    'disturb-clients': { available: true, mechanism: 'client connection' },
    stop: { available: true, mechanism: 'stop signal by the engine' },
    // A refused mount shows in `tryMount`, or when the cluster starts, before any node does.
    ...(hostsPrograms ? { 'power-loss': KILL } : storageCapabilities(FUSE)),
  };
}

const KILL: Capability = { available: true, mechanism: 'SIGKILL by the engine' };
const IPROUTE_REMEDY =
  'install iproute2 on this machine (on Debian: apt-get install iproute2), or use the restart nemesis';
const FAKETIME_REMEDY =
  'install libfaketime on this machine (on Debian: apt-get install libfaketime), or remove the clock nemesis';

/** Pausing needs the freezer of control groups, which rootless engines have only with version 2. */
async function canPause(engine: Engine): Promise<Capability> {
  const info = (await call('querying engine information', engine.docker.info())) as {
    readonly SecurityOptions?: readonly string[] | null;
    readonly CgroupVersion?: string;
  };
  const rootless = (info.SecurityOptions ?? []).some((option) => option.includes('rootless'));
  if (rootless && info.CgroupVersion === '1') {
    return {
      available: false,
      reason: 'a rootless engine cannot pause containers with cgroup v1',
      remedy: 'boot the machine with cgroup v2, or use an engine that runs as root',
    };
  }
  return { available: true, mechanism: 'cgroup freezer' };
}

async function startCluster(
  { engine, image, servers }: Prepared,
  spec: ClusterSpec,
  signal: AbortSignal,
): Promise<Cluster> {
  if (spec.nodes.length > NODE_COUNT_MAX) {
    throw new CapabilityError({
      message: `${spec.nodes.length} nodes do not fit into one container network`,
      hint: `use at most ${NODE_COUNT_MAX} nodes`,
    });
  }
  const interrupted = (): InterruptedError =>
    new InterruptedError({ message: 'interrupted while the cluster was starting' });
  if (signal.aborted) throw interrupted();
  const cluster = new DockerCluster(engine, image, servers, spec);
  const interruption = untilAborted(signal, interrupted);
  try {
    await Promise.race([cluster.start(), interruption.promise]);
  } catch (error) {
    const isLost = !signal.aborted && !(await pingEngine(engine));
    const left = await cluster.stop();
    if (isLost) throw engineLost(engine, error);
    if (left.length === 0) throw error;
    // The first error is what went wrong; what could not be removed must not hide it, and must not
    // go unsaid.
    const message = error instanceof Error ? error.message : String(error);
    throw new HarnessError({
      message: `${message} (cleanup also failed: ${left.join('; ')})`,
      hint: 'run `ordeal clean` to remove leftover resources',
      cause: error,
    });
  } finally {
    interruption.forget();
  }
  return needsControlGroups(spec)
    ? withPressure(cluster, (id) => cluster.controlGroupOf(id))
    : cluster;
}
