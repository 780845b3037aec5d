// The container of a server that is not Ordeal's, as the engine is asked for it. It gets what a
// container usually has, so that images work as they do elsewhere, but for raw sockets: with those
// it could get past a partition.

import type Docker from 'dockerode';
import { shortHash } from '../../../base/short-hash.ts';
import { type Volume, volumeOf } from '../../deployment/volumes.ts';
import type { ContainerSettings, ServerMount, ServerProcess } from '../../implementation.ts';
import { ASSERTION_DIRECTORY, ASSERTION_VARIABLE } from '../../observation/assertion-output.ts';
import { type Labels, NODE_LABEL, PART_LABEL } from '../engine/labels.ts';
import type { ServerImage } from '../images/server-image.ts';
import { isNetworkSysctl } from '../network/network-settings.ts';
import type { ProjectCopy } from '../storage/project-copy.ts';
import { assertionMount, NODE_CPU_SHARES, type NodePlace } from './container-specs.ts';
import { inBaseImage } from './node-program.ts';

export interface ServerContainer {
  readonly name: string;
  readonly process: ServerProcess;
  readonly image: ServerImage;
  /** Folders that outlive it, by their absolute paths. */
  readonly folders: readonly string[];
  readonly copy: ProjectCopy;
}

/** The engine's name for a volume; null if its files come from this machine. */
export function engineVolume(place: NodePlace, volume: Volume): string | null {
  if (volume.kind === 'named') return `${place.network.name}-volume-${volume.name}`;
  return volume.kind === 'private' ? `${place.containerName}-${shortHash(volume.path)}` : null;
}

/** The file that Ordeal provides for the assertions of a process. */
export function assertionPath({ name }: ServerProcess): string {
  return `${ASSERTION_DIRECTORY}/${shortHash(name)}.jsonl`;
}

/** The file that the definition or the image names instead. */
export function customAssertionPath(
  { env }: ServerProcess,
  image: ServerImage,
): string | undefined {
  return env[ASSERTION_VARIABLE] ?? variableOf(image, ASSERTION_VARIABLE);
}

function variableOf(image: ServerImage, name: string): string | undefined {
  const prefix = `${name}=`;
  return image.env?.find((one) => one.startsWith(prefix))?.slice(prefix.length);
}

/** `defaultEnv` has variables that apply unless the definition or the image sets them. */
export function serverSpec(
  place: NodePlace,
  { name, process, image, folders, copy }: ServerContainer,
  defaultEnv: ServerProcess['env'] = {},
): Docker.ContainerCreateOptions {
  const { program, mainModule } = image;
  const { args, env, user, memoryBytes, stop, container } =
    mainModule === undefined ? process : inBaseImage(process, mainModule);
  const entrypoint = container?.entrypoint ?? (program === undefined ? null : [program]);
  const assertions = customAssertionPath(process, image) ?? assertionPath(process);
  const defaults = Object.fromEntries(
    Object.entries(defaultEnv).filter(([key]) => variableOf(image, key) === undefined),
  );
  const labels = { ...place.labels, [NODE_LABEL]: place.id };
  return {
    name,
    Image: image.id,
    ...(image.platform === undefined ? {} : { platform: image.platform }),
    // An empty one takes the image's own away.
    ...(entrypoint === null
      ? {}
      : { Entrypoint: entrypoint.length === 0 ? [''] : [...entrypoint] }),
    ...(container?.workingDir === undefined ? {} : { WorkingDir: container.workingDir }),
    ...(args.length === 0 ? {} : { Cmd: [...args] }),
    Env: Object.entries({ ...defaults, ...env, [ASSERTION_VARIABLE]: assertions }).map(
      ([key, value]) => `${key}=${value}`,
    ),
    ...(user === undefined ? {} : { User: user }),
    ...(container?.hasTerminal && { Tty: true }),
    ...(container?.hasOpenStdin && { OpenStdin: true }),
    Labels: { ...labels, [PART_LABEL]: 'node' },
    // The engine must not run an image's check that the service has replaced or disabled.
    ...(process.healthcheck !== undefined && { Healthcheck: { Test: ['NONE'] } }),
    ...(stop.prefersImage !== true && { StopSignal: stop.signal }),
    HostConfig: {
      CapDrop: ['NET_RAW', ...(container?.capDrop ?? [])],
      CapAdd: [...(container?.capAdd ?? [])],
      Ulimits: (container?.ulimits ?? []).map(({ name, soft, hard }) => ({
        Name: name,
        Soft: soft,
        Hard: hard,
      })),
      Tmpfs: { ...container?.tmpfs },
      ...(container === undefined ? {} : optionalSettings(container)),
      ...(memoryBytes === undefined ? {} : { Memory: memoryBytes, MemorySwap: memoryBytes }),
      CpuShares: NODE_CPU_SHARES,
      NetworkMode: `container:${place.sandboxName}`,
      // The engine must not revive what a fault has killed.
      RestartPolicy: { Name: 'no' },
      LogConfig: { Type: 'none', Config: {} },
      Mounts: [
        ...folders.map((target) => givenMount(place, { target }, labels)),
        ...(container?.mounts ?? []).map(
          (mount) => copy.mountOf(mount) ?? givenMount(place, mount, labels),
        ),
        assertionMount(place),
      ],
    },
  };
}

/** Those of the network namespace are the sandbox's: see `networkSettingsOf`. */
function optionalSettings(container: ContainerSettings): Docker.HostConfig {
  const { hasInit, shmBytes, isReadOnly = false, sysctls = {}, securityOptions = [] } = container;
  return {
    ...(hasInit === undefined ? {} : { Init: hasInit }),
    ...(shmBytes === undefined ? {} : { ShmSize: shmBytes }),
    ...(container.groups && { GroupAdd: [...container.groups] }),
    ReadonlyRootfs: isReadOnly,
    Sysctls: Object.fromEntries(Object.entries(sysctls).filter(([key]) => !isNetworkSysctl(key))),
    SecurityOpt: [...securityOptions],
  };
}

function givenMount(place: NodePlace, mount: ServerMount, labels: Labels): Docker.MountSettings {
  const { target, path = '', isReadOnly = false } = mount;
  const name = engineVolume(place, volumeOf(place.id, mount));
  if (name === null) return { Type: 'bind', Source: path, Target: target, ReadOnly: true };
  return { ...volumeMount(name, mount, labels), ReadOnly: isReadOnly };
}

function volumeMount(
  name: string,
  { target, startsEmpty = false }: ServerMount,
  labels: Labels,
): Docker.MountSettings {
  return {
    Type: 'volume',
    Source: name,
    Target: target,
    VolumeOptions: {
      NoCopy: startsEmpty,
      Labels: labels,
      DriverConfig: { Name: 'local', Options: {} },
    },
  };
}
