// Runs servers in the simulator without a config, a workload or a plan.

import { sleep } from '../../src/base/clock.ts';
import type { NodeDefinition, NodePlace } from '../../src/config/definition.ts';
import { describeNode } from '../../src/config/own-node.ts';
import { deploymentOf } from '../../src/runtime/deployment/deployment.ts';
import type { ServerImplementation } from '../../src/runtime/implementation.ts';
import { SimServerCluster } from '../../src/runtime/sim/os/server-cluster.ts';
import type { SimOptions } from '../../src/runtime/sim/sim-options.ts';
import type { ClusterSpec, NodeExit } from '../../src/runtime/types.ts';

/** The absolute path of a Node.js program, or a definition as in a config. */
export type SimulatedNode = string | ((place: NodePlace) => NodeDefinition);

export interface SimulatedServers {
  readonly cluster: SimServerCluster;
  readonly exits: readonly NodeExit[];
  readonly failures: readonly Error[];
  /** What a node has printed. */
  lines(node: string): string[];
  sleep(ms: number): Promise<void>;
  /** Waits until a node is down, for at most ten virtual minutes. */
  untilDown(node: string): Promise<void>;
}

/** A program gets its name in `ID`, and its data directory in `DATA`. */
export function programNode(file: string, env: Record<string, string> = {}, args: string[] = []) {
  return ({ id, data }: NodePlace): NodeDefinition => ({
    run: { kind: 'command', path: process.execPath },
    args: [file, ...args],
    env: { ID: id, DATA: data('db'), ...env },
    ports: { http: 3000 },
  });
}

/** `drive` may await only the simulation. By default, it waits until the first node has exited. */
export async function simulateServers(
  nodes: Readonly<Record<string, SimulatedNode>>,
  drive: (servers: SimulatedServers) => Promise<unknown> = ({ cluster, untilDown }) =>
    untilDown(cluster.nodes[0] as string),
  { options, ...spec }: Partial<Omit<ClusterSpec, 'options'>> & { options?: SimOptions } = {},
): Promise<SimulatedServers> {
  const implementation: ServerImplementation = {
    kind: 'server',
    node(place) {
      const node = nodes[place.id] as SimulatedNode;
      return describeNode(
        (typeof node === 'string' ? programNode(node) : node)(place as NodePlace),
      );
    },
  };
  const defaults = { runId: 'test', system: 'test', bugs: [], options: {}, seed: 1, directory: '' };
  const whole = { ...defaults, implementation, nodes: Object.keys(nodes), ...spec };
  const cluster = new SimServerCluster(whole, deploymentOf(whole, 'sim'), {
    keepLogs: true,
    ...options,
  });
  const exits: NodeExit[] = [];
  const failures: Error[] = [];
  const servers: SimulatedServers = {
    ...{ cluster, exits, failures },
    lines: (node) =>
      cluster
        .log(node)
        .split('\n')
        .flatMap((line) => (line === '' ? [] : [JSON.parse(line)]))
        .flatMap(({ event, text }) => (event === 'output' ? [text] : [])),
    sleep: (ms) => sleep(cluster.clock, ms),
    async untilDown(node) {
      for (let polls = 0; polls < 6_000 && failures.length === 0; polls++) {
        const { status } = await cluster.nodeState(node);
        await servers.sleep(100);
        if (status === 'down') return;
      }
    },
  };
  try {
    await cluster.prepare();
    await cluster.start();
    cluster.onNodeExit((exit) => exits.push(exit));
    cluster.onFailure((error) => failures.push(error));
    await drive(servers);
  } finally {
    await cluster.stop();
  }
  return servers;
}
