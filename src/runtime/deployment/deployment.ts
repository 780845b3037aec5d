// Resolves a system's servers for one run. This is the only caller of a system's `node()`: the
// runtimes, and every check before a start, read its descriptions.

import { posix } from 'node:path';
import { assert, UsageError } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import type { Launch } from '../abilities/launches.ts';
import { runtimeOf } from '../attachment.ts';
import type {
  NodeKind,
  RequestedServers,
  ServerImplementation,
  ServerNode,
  ServerRuntime,
  StartOverride,
} from '../implementation.ts';
import type { ClusterSpec } from '../types.ts';
import { firstLaunch, initialNodes, possibleLaunches } from './launch-table.ts';

/** One start of a node or a helper. */
export interface DeployedNode extends ServerNode {
  readonly id: NodeId;
  readonly launch: Launch;
  /** The paths that the definition requested with `data()`. */
  readonly directories: readonly string[];
}

/** What only a runtime that has created its nodes can know. */
export interface Site {
  /** The address at which nodes reach a node. */
  host(node: NodeId): string;
  /** The path for `data(name)`, if it is not the runtime's default. */
  readonly dataPath?: (name: string) => string;
}

/** Stands for the directory of the local servers, until the process runtime has created it. */
export const PLANNED_ROOT = '/ordeal-planned';
/** Stands for the network, until the runtime has created it (RFC 5737). */
export const PLANNED_NETWORK = '203.0.113.';

const DATA_PATHS: Record<ServerRuntime, (name: string, node: NodeId) => string> = {
  docker: (name) => (name.startsWith('/') ? name : `/var/lib/ordeal/${name}`),
  process: (name, node) => posix.join(PLANNED_ROOT, node, posix.join('/', name)),
  sim: (name) => posix.resolve('/data', name),
  attach: (name) => name,
  kubernetes: (name) => name,
};

export class Deployment {
  readonly runtime: ServerRuntime;
  /** The settings that concern more than one node. */
  readonly services: Omit<ServerImplementation, 'node'>;
  /** With the spares. */
  readonly nodes: readonly NodeId[];
  /** The nodes and then the helpers, in the order of their addresses. */
  readonly members: readonly NodeId[];
  readonly #servers: RequestedServers;
  readonly #planned = new Map<NodeId, readonly DeployedNode[]>();

  constructor(servers: RequestedServers, runtime: ServerRuntime) {
    checkAttachment(servers, runtime);
    this.#servers = servers;
    this.runtime = runtime;
    this.services = servers;
    this.nodes = servers.nodes;
    this.members = [...servers.nodes, ...(servers.helpers ?? [])];
  }

  /**
   * The first start of a member in each version that the run may use. Addresses and local
   * directories are stand-ins, so these descriptions serve checks and preparations only.
   */
  versionsOf(id: NodeId): readonly DeployedNode[] {
    const site: Site = { host: (other) => this.plannedAddress(other) };
    const planned =
      this.#planned.get(id) ??
      possibleLaunches(this.#servers, id).map((launch) => this.describe(id, site, launch));
    this.#planned.set(id, planned);
    return planned;
  }

  /** The first of `versionsOf`. */
  planned(id: NodeId): DeployedNode {
    return this.versionsOf(id)[0] as DeployedNode;
  }

  /** `versionsOf` for all members. */
  all(): readonly DeployedNode[] {
    return this.members.flatMap((id) => this.versionsOf(id));
  }

  plannedAddress(id: NodeId): string {
    return `${PLANNED_NETWORK}${this.members.indexOf(id) + 1}`;
  }

  /** Describes a start. A definition may depend on its number, the launch and the addresses. */
  describe(
    id: NodeId,
    { host, dataPath }: Site,
    launch: Launch = firstLaunch(this.#servers, id),
    incarnation = 1,
  ): DeployedNode {
    const { runtime } = this;
    const directories = new Set<string>();
    const data = (name: string): string => {
      const path = dataPath?.(name) ?? DATA_PATHS[runtime](name, id);
      directories.add(path);
      return path;
    };
    const place = { id, nodes: initialNodes(this.#servers), options: this.#servers.options };
    const { override, ...settings } = launch;
    const node = this.#servers.node({
      ...place,
      ...settings,
      runtime,
      life: incarnation,
      host,
      data,
    });
    return {
      ...(override ? overridden(node, override) : node),
      id,
      launch,
      directories: [...directories, ...(node.dataDirectories ?? [])],
    };
  }
}

function overridden(node: ServerNode, { args, extraArgs = [], env }: StartOverride): ServerNode {
  const processes = node.processes.map((each, index) =>
    index > 0
      ? each
      : { ...each, args: [...(args ?? each.args), ...extraArgs], env: { ...each.env, ...env } },
  );
  return { ...node, processes };
}

/** Throws a `UsageError` if the nodes or the runtime are for a running cluster or for pods, but not both. */
export function checkAttachment(nodes: NodeKind, runtime: ServerRuntime | 'auto'): void {
  const needed = nodes.kind === 'server' && nodes.attachment && runtimeOf(nodes.attachment);
  if (runtime === needed || (runtime === 'auto' && needed === 'kubernetes')) return;
  if (needed === 'attach') {
    throw new UsageError({
      message: `this system is a running cluster: expected --runtime attach, got ${runtime}`,
      hint: '`ordeal run --runtime attach --dry-run` lists its targets and commands',
    });
  }
  if (needed === 'kubernetes') {
    throw new UsageError({
      message: `this system is deployed to Kubernetes: expected --runtime kubernetes, got ${runtime}`,
      hint: 'omit --runtime',
    });
  }
  if (runtime === 'attach') {
    throw new UsageError({
      message: 'the attach runtime needs a system whose config lists running nodes',
      hint: 'add attach to the config (docs/reference/attach.md), or omit --runtime',
    });
  }
  if (runtime === 'kubernetes') {
    throw new UsageError({
      message: 'the kubernetes runtime needs a system whose config has a deploy command',
      hint: 'add kubernetes to the config (docs/clusters/kubernetes.md), or omit --runtime',
    });
  }
}

type DeployedSpec = Pick<
  ClusterSpec,
  'implementation' | 'nodes' | 'options' | 'spares' | 'versions'
>;

/** The nodes of the cluster must be servers. */
export function deploymentOf(spec: DeployedSpec, runtime: ServerRuntime): Deployment {
  const { implementation, nodes, options, spares = [], versions = [] } = spec;
  assert(implementation.kind === 'server', 'only servers have a deployment');
  return new Deployment({ ...implementation, nodes, options, spares, versions }, runtime);
}
