// How each node of a cluster will start next, and which version it last started in. All runtimes
// build their `launches` ability on this.

import { assert } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import type { Launch, Launches, RunningVersion } from '../abilities/launches.ts';
import type { ClusterSpec, NodeState } from '../types.ts';

export type LaunchSpec = Pick<ClusterSpec, 'nodes' | 'spares' | 'versions'>;

/** The nodes that start with the cluster. */
export function initialNodes({ nodes, spares = [] }: LaunchSpec): readonly NodeId[] {
  return nodes.filter((node) => !spares.includes(node));
}

/** A spare never founds a cluster: by default, it joins the initial nodes. */
export function firstLaunch(spec: LaunchSpec, node: NodeId): Launch {
  const version = spec.versions?.[0];
  return {
    ...(version === undefined ? {} : { version }),
    ...(spec.spares?.includes(node) ? { joining: initialNodes(spec) } : {}),
  };
}

/** The first launch of a node in each version that the run may use. */
export function possibleLaunches(spec: LaunchSpec, node: NodeId): readonly Launch[] {
  const first = firstLaunch(spec, node);
  return [first, ...(spec.versions ?? []).slice(1).map((version) => ({ ...first, version }))];
}

export class LaunchTable {
  readonly ability: Launches;
  readonly #spec: LaunchSpec;
  readonly #next = new Map<NodeId, Launch>();
  readonly #started = new Map<NodeId, RunningVersion>();

  constructor(spec: LaunchSpec, stateOf: (node: NodeId) => Promise<NodeState>) {
    this.#spec = spec;
    this.ability = {
      setLaunch: (node, launch) => this.#set(node, launch),
      runningVersion: async (node) => {
        const started = this.#started.get(node);
        return started === undefined || (await stateOf(node)).status === 'down' ? null : started;
      },
    };
  }

  next(node: NodeId): Launch {
    return this.#next.get(node) ?? firstLaunch(this.#spec, node);
  }

  /** Records a start. A node program's fingerprint is the name of its version. */
  started(node: NodeId, { version }: Launch, fingerprint?: string): void {
    if (version === undefined) return;
    this.#started.set(node, { name: version, fingerprint: fingerprint ?? version });
  }

  #set(node: NodeId, launch: Launch): void {
    const { nodes, versions = [] } = this.#spec;
    const { version } = launch;
    assert(nodes.includes(node), `${node} is a node of this cluster`);
    assert(version === undefined || versions.includes(version), `version ${version} is prepared`);
    this.#next.set(node, { ...this.next(node), ...launch });
  }
}
