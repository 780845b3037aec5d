// A cluster of servers of this machine, each in a network of its own.

import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { hostWallMs } from '../../base/clock.ts';
import { HarnessError, messageOf } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import { createRandom } from '../../base/random.ts';
import { sanitize } from '../../base/text.ts';
import type { NodeId } from '../../node/types.ts';
import type { Clocks } from '../abilities/clocks.ts';
import type { Observation } from '../abilities/observation.ts';
import type { Servers } from '../abilities/servers.ts';
import type { ServiceTraffic } from '../abilities/traffic.ts';
import { createServerClocks } from '../clocks/server-clocks.ts';
import type { Deployment } from '../deployment/deployment.ts';
import { initialNodes } from '../deployment/launch-table.ts';
import { stubIds } from '../deployment/server-capabilities.ts';
import { needsFileSystem } from '../disk/capabilities.ts';
import { ServerDisks } from '../disk/server-disks.ts';
import { withDeadline } from '../host/with-deadline.ts';
import { createLogObservation } from '../sandbox/abilities/observation.ts';
import { createSandboxedServers } from '../sandbox/abilities/servers.ts';
import { ClientForwards } from '../sandbox/client-forwards.ts';
import type { Facilities } from '../sandbox/facilities.ts';
import { NodeLinks } from '../sandbox/node-links.ts';
import { SandboxedCluster } from '../sandbox/sandboxed-cluster.ts';
import { nodeAddress } from '../sandbox/subnet.ts';
import { TrafficObserver } from '../sandbox/traffic-observer.ts';
import type { Cluster, ClusterSpec } from '../types.ts';
import { type CommandNode, createCommandNode } from './command-node.ts';
import { startLocalDisk } from './local-disk.ts';
import type { LocalStorage } from './node-folder.ts';
import { createServerNetwork, type ServerNetwork } from './server-network.ts';
import { startStub } from './stubs.ts';

const LAST_RESTART_MS = 10_000;

export interface CommandClusterParts {
  readonly spec: ClusterSpec;
  readonly deployment: Deployment;
  readonly facilities: Facilities;
  /** Paths of what nodes run. */
  readonly programs: readonly string[];
}

export class CommandCluster extends SandboxedCluster<CommandNode> implements Cluster {
  readonly clocks: Clocks = createServerClocks(
    (id) => this.member(id).local.agent,
    this.clock,
    hostWallMs,
  );
  readonly observation: Observation = createLogObservation(this.events);
  readonly servers: Servers;
  readonly #observer: TrafficObserver;
  readonly traffic: ServiceTraffic;
  readonly #parts: CommandClusterParts;
  #storage: LocalStorage | null = null;
  #network: ServerNetwork | null = null;
  /** Null where no fault will hit the connections of clients. */
  readonly #clients: ClientForwards | null;
  /** Hashes by path. */
  readonly #programs: Record<string, string> = {};
  readonly #hashes = new Map<string, Promise<string>>();

  /** Makes nothing yet. */
  constructor(parts: CommandClusterParts) {
    super(parts.spec);
    this.#parts = parts;
    this.#observer = new TrafficObserver(parts.deployment.members);
    this.traffic = this.#observer.ability;
    const isDisturbed = parts.spec.needs?.includes('disturb-clients') === true;
    const random = createRandom(parts.spec.seed).fork('clients');
    this.#clients = isDisturbed
      ? new ClientForwards(this.clock, random, false, parts.spec.gate?.call)
      : null;
    this.servers = createSandboxedServers((id) => this.member(id), this.#clients);
  }

  get facts(): JsonObject {
    return {
      node: process.version,
      platform: process.platform,
      network: this.#network?.subnet.cidr ?? null,
      firewall: this.#parts.facilities.firewall,
      programs: this.#programs,
      nodes: Object.fromEntries(
        [...this.members.keys()].map((id) => [
          id,
          { address: this.nodeLinks?.peer(id).address ?? null },
        ]),
      ),
    };
  }

  /**
   * Starts everything. Rejects with what went wrong; what was made until then is left to `stop()`.
   */
  async start(): Promise<void> {
    const { runId } = this.#parts.spec;
    await this.prepareTracing(this.#parts.spec, (id) => this.member(id).local.agent);
    if (needsFileSystem(this.#parts.spec)) await this.#startStorage();
    const network = await createServerNetwork(runId);
    this.#network = network;
    const stubs = stubIds(this.#parts.spec.implementation);
    const peers = [...this.nodes, ...stubs].map((id, index) => ({
      id,
      address: nodeAddress(network.subnet, index),
      // What a server says may go either way on each of its connections.
      port: null,
    }));
    const links = new NodeLinks({
      clock: this.clock,
      peers,
      clients: this.#clients,
      endOf: (id) => this.member(id).end,
      onCall: this.#parts.spec.gate?.call,
    });
    this.nodeLinks = links;
    const made = await Promise.allSettled(peers.map(({ id }) => this.#makeNode(id, links)));
    const failure = made.find((one) => one.status === 'rejected');
    if (failure !== undefined) throw failure.reason;
    await Promise.all(
      peers.map(async (peer, index) => {
        const node = this.member(peer.id);
        await network.join(index, peer.address, node.local);
        await this.#observer.add({
          id: peer.id,
          addresses: [peer.address],
          agent: node.end.agent,
          firewall: this.#parts.facilities.firewall,
        });
        await links.prepare(peer.id, this.#parts.spec.needs ?? []);
      }),
    );
    this.control.attach();
    await Promise.all(
      stubs.map((id) => startStub(id, this.member(id), this.clock, this.#parts.spec.startWithinMs)),
    );
    await Promise.all([
      ...initialNodes(this.#parts.spec).map((id) => this.control.start(id)),
      ...this.#parts.programs.map(async (path) => {
        this.#programs[path] = await this.#hashOf(path);
      }),
    ]);
  }

  #hashOf(path: string): Promise<string> {
    const hash = this.#hashes.get(path) ?? sha256Of(path);
    this.#hashes.set(path, hash);
    return hash;
  }

  async #startStorage(): Promise<void> {
    const { spec } = this.#parts;
    const disk = await startLocalDisk(spec.runId);
    const disks = new ServerDisks(disk.client, spec, this.diskHost());
    this.#storage = { disk, disks };
    this.disks = disks.ability;
  }

  async #makeNode(id: NodeId, links: NodeLinks): Promise<void> {
    const { spec, deployment, facilities } = this.#parts;
    const log = this.openLog(id);
    const isNode = this.nodes.includes(id);
    const node = await createCommandNode({
      id,
      // A stub has no resource limits and no faulty disk.
      spec: isNode ? spec : { ...spec, commandPrefix: () => [] },
      deployment,
      facilities,
      log,
      storage: isNode ? this.#storage : null,
      launches: this.launchTable,
      hashOf: (path) => this.#hashOf(path),
      hostOf: (peer) => links.peer(peer).address,
      onExit: (reason, code) => this.exited(id, reason, code),
    });
    this.members.set(id, node);
    node.local.agent.onLost((reason) => this.#lost(id, reason));
    const tracing = this.tracing?.of(id);
    if (isNode && tracing)
      await node.local.agent.openTracer({ path: tracing.tracer }, tracing.report);
  }

  #lost(node: NodeId, reason: string): void {
    if (this.isStopping) return;
    const message = `the sandbox of ${node} was lost: ${sanitize(reason)}`;
    const hint = 'its agent was killed externally, or the machine is out of memory';
    this.fail(new HarnessError({ message, hint }));
  }

  protected async remove(): Promise<readonly string[]> {
    const left: string[] = [];
    const attempt = async (work: Promise<void> | undefined): Promise<void> => {
      await work?.catch((error: unknown) => void left.push(messageOf(error)));
    };
    // A start in progress would leave its process behind.
    await attempt(withDeadline(this.control.settled(), LAST_RESTART_MS, 'a restart'));
    await this.tracing?.checkForFailures();
    await attempt(this.#clients?.close());
    await this.#storage?.disks.killAll();
    const { saveData } = this.#parts.spec;
    await Promise.all([...this.members].map(([id, node]) => saveData?.(id, node.dataFiles())));
    await attempt(this.#storage?.disk.release());
    await Promise.all([...this.members.values()].map((node) => attempt(node.release())));
    await attempt(this.#network?.release());
    return left;
  }
}

async function sha256Of(path: string): Promise<string> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(path), hash);
  return hash.digest('hex');
}
