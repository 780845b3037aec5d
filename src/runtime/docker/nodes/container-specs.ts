// The containers of a node, as the engine is asked for them. Least privilege: the sandbox may
// change its own network and nothing else, the node is nobody and may do nothing special at all,
// and neither can write outside its volume.

import type Docker from 'dockerode';
import type { HostConfig } from '../../../node/host.ts';
import type { NodeId } from '../../../node/types.ts';
import { hostnameOf } from '../../deployment/hostname.ts';
import { ASSERTION_DIRECTORY } from '../../observation/assertion-output.ts';
import type { Facilities } from '../../sandbox/facilities.ts';
import { tunnelAddress } from '../../sandbox/subnet.ts';
import { TRACING_HEAP_MEBIBYTES } from '../../sandbox/tracing/protocol.ts';
import type { Tunnel } from '../../sandbox/tunnel/tunnel.ts';
import { type Labels, NODE_LABEL, PART_LABEL } from '../engine/labels.ts';
import { FAKETIME_PATH } from '../images/host-files.ts';
import {
  AGENT_PATH,
  CLOCK_PATH,
  DATA_PATH,
  HOST_PATH,
  NODE_USER,
  type NodeImage,
} from '../images/node-image.ts';
import type { Network } from '../network/network.ts';
import type { NetworkSettings } from '../network/network-settings.ts';

/** Where every node listens inside its network, for its peers and for clients. */
export const NODE_PORT = 7000;

/** A sidecar's place for the function tracer and for the writer of the clock patch. */
export const TRACER_DIRECTORY = '/tracer';

const MEBIBYTE = 1024 * 1024;
const SANDBOX_MEMORY_BYTES = 256 * MEBIBYTE;
export const NODE_MEMORY_BYTES = 512 * MEBIBYTE;
/** Symbol tables are read into buffers, which are outside the heap. */
const TRACING_MEMORY_BYTES = 2 * TRACING_HEAP_MEBIBYTES * MEBIBYTE;
const PIDS_MAX = 256;
const AGENT = ['node', '--max-old-space-size=64', AGENT_PATH] as const;
const TRACING_AGENT = ['node', `--max-old-space-size=${TRACING_HEAP_MEBIBYTES}`, AGENT_PATH];
/**
 * Half of what others have: clients and faults must be on time also where nodes use all there is.
 */
export const NODE_CPU_SHARES = 512;

/** The names and the place of one node's parts. */
export interface NodePlace {
  readonly id: NodeId;
  readonly sandboxName: string;
  readonly containerName: string;
  /** The volume that sandbox and node share; null where the node has its own. */
  readonly volumeName: string | null;
  /** Its ports that this machine must reach. */
  readonly ports: readonly number[];
  readonly network: Network;
  /** Null if this machine reaches the network directly. */
  readonly tunnel: Tunnel | null;
  readonly address: string;
  readonly labels: Labels;
  readonly image: NodeImage;
  /** What it calls itself; absent: its id, as far as host names allow. */
  readonly hostname?: string;
  /** By which others reach it, besides its id. */
  readonly aliases?: readonly string[];
  readonly settings?: NetworkSettings;
}

/** Owns the addresses and the fault tools; outlives the node. */
export function sandboxSpec(place: NodePlace): Docker.ContainerCreateOptions {
  const { image, network } = place;
  const { domainName, macAddress, resolver } = place.settings ?? {};
  return {
    name: place.sandboxName,
    Image: image.id,
    Cmd: [...AGENT],
    // The address inside would be a random name otherwise, and end up in a system's messages.
    Hostname: place.hostname ?? hostnameOf(place.id),
    ...(domainName !== undefined && { Domainname: domainName }),
    // Engines before Docker 25 read it here, and later ones from the endpoint.
    ...(macAddress !== undefined && { MacAddress: macAddress }),
    Labels: { ...place.labels, [NODE_LABEL]: place.id, [PART_LABEL]: 'sandbox' },
    OpenStdin: true,
    HostConfig: {
      ...common(SANDBOX_MEMORY_BYTES),
      NetworkMode: network.name,
      CapAdd: ['NET_ADMIN', 'NET_RAW'],
      ExtraHosts: [...(place.settings?.extraHosts ?? [])],
      ...(resolver && {
        Dns: [...resolver.servers],
        DnsSearch: [...resolver.search],
        DnsOptions: [...resolver.options],
      }),
      Sysctls: { ...place.settings?.sysctls },
      // Only iptables-legacy has a lock file.
      ...(image.facilities.firewall === 'legacy' ? { Tmpfs: { '/run': 'size=64k' } } : {}),
      Mounts: place.volumeName === null ? [assertionMount(place)] : volumes(place, true),
    },
    NetworkingConfig: {
      EndpointsConfig: { [network.name]: endpointSpec(place) },
    },
  };
}

/** A sandbox's address in the run's network, and the names that resolve to it. */
export function endpointSpec({
  id,
  address,
  aliases = [],
  settings,
}: NodePlace): Docker.EndpointSettings {
  return {
    IPAMConfig: { IPv4Address: address },
    ...(settings?.macAddress !== undefined && { MacAddress: settings.macAddress }),
    Aliases: [...new Set([hostnameOf(id), id, ...aliases])],
  };
}

export type TunnelPlace = Pick<NodePlace, 'network' | 'labels' | 'image'>;

/** Opens the clients' connections in the run's network. */
export function tunnelSpec(
  { network, labels, image }: TunnelPlace,
  name: string,
): Docker.ContainerCreateOptions {
  const endpoint = { IPAMConfig: { IPv4Address: tunnelAddress(network.subnet) } };
  return {
    name,
    Image: image.id,
    Cmd: ['node', AGENT_PATH, '--tunnel'],
    User: `${NODE_USER}:${NODE_USER}`,
    Labels: { ...labels, [PART_LABEL]: 'tunnel' },
    OpenStdin: true,
    // Closes stdin when the harness dies.
    StdinOnce: true,
    HostConfig: { ...common(NODE_MEMORY_BYTES), NetworkMode: network.name },
    NetworkingConfig: { EndpointsConfig: { [network.name]: endpoint } },
  };
}

/** May write to the memory of the processes in one container, whoever they run as. */
export function sidecarSpec(
  place: NodePlace,
  name: string,
  container: string,
  traces: boolean,
): Docker.ContainerCreateOptions {
  const spec = loneSidecarSpec(place.image.id, traces);
  return {
    ...spec,
    name,
    Labels: { ...place.labels, [NODE_LABEL]: place.id, [PART_LABEL]: 'clock' },
    HostConfig: { ...spec.HostConfig, PidMode: `container:${container}` },
  };
}

/** A sidecar that sees no other container's processes. */
export function loneSidecarSpec(image: string, traces: boolean): Docker.ContainerCreateOptions {
  return {
    Image: image,
    Cmd: [...(traces ? TRACING_AGENT : AGENT), '--beside'],
    Env: [`TMPDIR=${TRACER_DIRECTORY}`],
    OpenStdin: true,
    // Closes stdin when the harness dies, so that the agent removes its breakpoints.
    StdinOnce: traces,
    // Spares the engine the two processes that set up even the network `none`.
    NetworkDisabled: true,
    HostConfig: {
      ...common(traces ? TRACING_MEMORY_BYTES : SANDBOX_MEMORY_BYTES),
      Tmpfs: { [TRACER_DIRECTORY]: 'exec,mode=700' },
      NetworkMode: 'none',
      CapAdd: ['SYS_PTRACE', 'DAC_OVERRIDE'],
    },
  };
}

/** Runs the node's program, in the sandbox's network. */
export function nodeSpec(place: NodePlace, config: HostConfig): Docker.ContainerCreateOptions {
  return {
    name: place.containerName,
    Image: place.image.id,
    Cmd: ['node', HOST_PATH, '--config', JSON.stringify(config)],
    Env: clockEnvironment(place.image.facilities),
    User: `${NODE_USER}:${NODE_USER}`,
    Labels: { ...place.labels, [NODE_LABEL]: place.id, [PART_LABEL]: 'node' },
    HostConfig: {
      ...common(NODE_MEMORY_BYTES),
      CpuShares: NODE_CPU_SHARES,
      NetworkMode: `container:${place.sandboxName}`,
      Mounts: volumes(place, false),
    },
  };
}

/**
 * FAKETIME_XRESET is left out on purpose: it would move the clock of every file and timer at each
 * change of rate.
 */
function clockEnvironment(facilities: Facilities): string[] {
  if (!facilities.found.faketime.works) return [];
  return [
    `LD_PRELOAD=${FAKETIME_PATH}`,
    `FAKETIME_TIMESTAMP_FILE=${CLOCK_PATH}`,
    'FAKETIME_NO_CACHE=1',
    'FAKETIME_DONT_FAKE_MONOTONIC=1',
    'NO_FAKE_STAT=1',
  ];
}

function common(memoryBytes: number): Docker.HostConfig {
  return {
    CapDrop: ['ALL'],
    SecurityOpt: ['no-new-privileges'],
    ReadonlyRootfs: true,
    Memory: memoryBytes,
    // No swap: a node that swaps is a slow node, which nobody asked for.
    MemorySwap: memoryBytes,
    PidsLimit: PIDS_MAX,
    // What nodes print is read as it comes; the engine need not keep it too.
    LogConfig: { Type: 'none', Config: {} },
  };
}

/**
 * Both containers share the volume; only the first to be made copies the image's folders into it.
 */
function volumes(place: NodePlace, copy: boolean): Docker.MountSettings[] {
  return place.volumeName === null ? [] : [sharedVolume(place, place.volumeName, DATA_PATH, copy)];
}

/** The volume in which a server writes its assertions, and its sandbox reads them. */
export function assertionMount(place: NodePlace): Docker.MountSettings {
  return sharedVolume(place, `${place.sandboxName}-assertions`, ASSERTION_DIRECTORY, false);
}

function sharedVolume(
  place: NodePlace,
  name: string,
  target: string,
  copy: boolean,
): Docker.MountSettings {
  return {
    Type: 'volume',
    Source: name,
    Target: target,
    VolumeOptions: {
      NoCopy: !copy,
      Labels: { ...place.labels, [NODE_LABEL]: place.id },
      DriverConfig: { Name: 'local', Options: {} },
    },
  };
}
