// Runs Ordeal's file system in a container, so that it needs no privilege beyond the engine's
// socket. The container mounts over the run's volumes, and the mounts propagate to the engine.

import { posix } from 'node:path';
import type Docker from 'dockerode';
import { HarnessError, messageOf } from '../../../base/errors.ts';
import { randomSeed } from '../../../base/random.ts';
import { cannotMount } from '../../disk/capabilities.ts';
import { DAEMON_ENVIRONMENT, DiskClient, mountLabel } from '../../disk/client.ts';
import { FUSE_DEVICE } from '../../disk/fuse/mounts.ts';
import { mountRefusal } from '../../disk/fuse/refusals.ts';
import { trialArguments, tryPowerLoss } from '../../disk/trial.ts';
import type { MountTrial } from '../../types.ts';
import { withThrowaway } from '../containers/throwaway.ts';
import { call, type Engine } from '../engine/engine.ts';
import { engineRefusal } from '../engine/engine-errors.ts';
import { type Labels, PART_LABEL, runLabels } from '../engine/labels.ts';
import { Resources } from '../engine/resources.ts';
import { DISK_PATH } from '../images/node-image.ts';
import { attachLine } from '../nodes/attach-agent.ts';

/** Ends the name of the container, and of an empty volume that marks a run as having mounts. */
export const DISK_SUFFIX = '.disk';
const REMEDY =
  'use an engine that runs as root, on a kernel with FUSE (`modprobe fuse`), or use --runtime process';

export class DiskContainer {
  readonly #engine: Engine;
  readonly #imageId: string;
  readonly #name: string;
  #starting: Promise<unknown> = Promise.resolve();
  #client: DiskClient | null = null;

  /** `name` ends in `DISK_SUFFIX`. Creates nothing yet. */
  constructor(engine: Engine, imageId: string, name: string) {
    this.#engine = engine;
    this.#imageId = imageId;
    this.#name = name;
  }

  /** Rejects with a `CapabilityError` if the engine does not allow the mounts. */
  start(resources: Resources, labels: Labels): Promise<DiskClient> {
    const starting = this.#start(resources, { ...labels, [PART_LABEL]: 'disk' });
    this.#starting = starting;
    return starting;
  }

  /** Unmounts everything. Never rejects; returns what is left. */
  async stop(): Promise<readonly string[]> {
    await Promise.allSettled([this.#starting]);
    if (this.#client === null) return [];
    const isDone = await this.#client.call('unmount').then(
      () => true,
      () => false,
    );
    this.#client.close();
    return isDone ? [] : await this.removeMounts();
  }

  /**
   * Unmounts what a dead or hung container of this name has left, by means of a new one. `volumes` is
   * the engine's volume directory, if it is known.
   */
  async removeMounts(volumes?: string): Promise<readonly string[]> {
    const what = 'unmounting volumes';
    // Not awaited: the engine waits for the exit, which a hung process reaches only after the abort.
    this.#engine.docker
      .getContainer(this.#name)
      .kill()
      .catch(() => undefined);
    try {
      const spec = this.#spec(volumes ?? volumesAbove(await this.#markerPath(what)));
      await withThrowaway(this.#engine, what, spec, async (container) => {
        const client = await call(what, launch(container));
        await client
          .call('unmount')
          .then(() => client.call('abortHung'))
          .finally(() => client.close());
      });
      return [];
    } catch (error) {
      return [`mounts of ${this.#name}: ${messageOf(error)}`];
    }
  }

  async #start(resources: Resources, Labels: Labels): Promise<DiskClient> {
    const { docker } = this.#engine;
    const name = this.#name;
    const what = 'starting the file system';
    await call(
      what,
      resources.make('volume', name, () => docker.createVolume({ Name: name, Labels })),
    );
    const path = await this.#markerPath(what);
    try {
      const create = (): Promise<Docker.Container> =>
        docker.createContainer({ ...this.#spec(volumesAbove(path)), name, Labels });
      const client = await call(what, resources.make('container', name, create).then(launch));
      this.#client = client;
      // A trial, so that a refusal comes before any node is created.
      await client.call('mount', [{ path, label: '', seed: 0 }], 'ext4');
      return client;
    } catch (error) {
      throw cannotMount(error, REMEDY, (cause) => engineRefusal(cause) ?? mountRefusal(cause));
    }
  }

  async #markerPath(what: string): Promise<string> {
    return (await call(what, this.#engine.docker.getVolume(this.#name).inspect())).Mountpoint;
  }

  #spec(volumes: string): Docker.ContainerCreateOptions {
    return {
      Image: this.#imageId,
      Cmd: ['node', DISK_PATH, mountLabel(this.#name)],
      Env: Object.entries(DAEMON_ENVIRONMENT).map((entry) => entry.join('=')),
      OpenStdin: true,
      // Closes stdin when the harness dies.
      StdinOnce: true,
      // Spares the engine the two processes that set up even the network `none`.
      NetworkDisabled: true,
      HostConfig: {
        NetworkMode: 'none',
        // All nodes wait for it, so it must not queue behind them.
        CpuShares: 8192,
        // To see whether a caller was killed, and which files a node has open.
        PidMode: 'host',
        ReadonlyRootfs: true,
        CapDrop: ['ALL'],
        CapAdd: ['SYS_ADMIN', 'SYS_PTRACE', 'DAC_OVERRIDE', 'FOWNER'],
        // The default AppArmor and SELinux policies forbid mounting.
        SecurityOpt: ['no-new-privileges', 'apparmor=unconfined', 'label=disable'],
        Devices: [
          { PathOnHost: FUSE_DEVICE, PathInContainer: FUSE_DEVICE, CgroupPermissions: 'rw' },
        ],
        Mounts: [
          {
            Type: 'bind',
            Source: volumes,
            Target: volumes,
            BindOptions: { Propagation: 'rshared' },
          },
        ],
        LogConfig: { Type: 'none', Config: {} },
      },
    };
  }
}

/** Rejects with a `CapabilityError` if the mount is refused, or the power loss fails. */
export async function tryEngineMount(
  engine: Engine,
  imageId: string,
  trial: MountTrial,
): Promise<void> {
  const { docker } = engine;
  const what = 'starting a trial node';
  const id = `trial-${randomSeed()}`;
  const name = `ordeal-${id}`;
  const volume = `${name}${DISK_SUFFIX}`;
  const Labels = runLabels(id, '');
  const resources = new Resources(engine);
  const disk = new DiskContainer(engine, imageId, volume);
  const create = (): Promise<Docker.Container> =>
    docker.createContainer({ ...trialNodeSpec(imageId, volume), name, Labels });
  const left: string[] = [];
  try {
    const client = await disk.start(resources, Labels);
    if (trial === 'power-loss') {
      const { Mountpoint: path } = await call(what, docker.getVolume(volume).inspect());
      const node = await call(what, resources.make('container', name, create));
      const line = await call(what, attachLine(node));
      await call(what, node.start());
      const kill = (): Promise<unknown> => call('killing the trial node', node.kill());
      await tryPowerLoss(client, path, { line, kill });
    }
  } finally {
    left.push(...(await disk.stop()), ...(await resources.remove()));
  }
  if (left.length === 0) return;
  throw new HarnessError({
    message: `a trial mount could not remove ${left.join('; ')}`,
    hint: 'run `ordeal clean` to remove leftover resources',
  });
}

function trialNodeSpec(imageId: string, volume: string): Docker.ContainerCreateOptions {
  return {
    Image: imageId,
    Cmd: ['node', ...trialArguments('/trial')],
    OpenStdin: true,
    StdinOnce: true,
    HostConfig: {
      NetworkMode: 'none',
      PidMode: 'host',
      CapDrop: ['ALL'],
      Mounts: [{ Type: 'volume', Source: volume, Target: '/trial' }],
      LogConfig: { Type: 'none', Config: {} },
    },
  };
}

/** `volumePath` is that of any volume: `…/volumes/NAME/_data`. */
function volumesAbove(volumePath: string): string {
  return posix.resolve(volumePath, '../..');
}

async function launch(container: Docker.Container): Promise<DiskClient> {
  const client = new DiskClient(await attachLine(container));
  try {
    await container.start();
    await client.ready();
    return client;
  } catch (error) {
    client.close();
    throw error;
  }
}
