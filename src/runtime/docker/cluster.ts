// A cluster in containers.

import { assert, HarnessError, messageOf } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import { createRandom } from '../../base/random.ts';
import { sanitize } from '../../base/text.ts';
import type { HostConfig } from '../../node/host.ts';
import type { NodeId } from '../../node/types.ts';
import type { Remote } from '../abilities/remote.ts';
import type { Snapshots } from '../abilities/snapshots.ts';
import { checkAddressChanges } from '../deployment/address-changes.ts';
import { checkSettings } from '../deployment/check-settings.ts';
import { type Deployment, deploymentOf } from '../deployment/deployment.ts';
import { initialNodes } from '../deployment/launch-table.ts';
import { serverOf, stubIds } from '../deployment/server-capabilities.ts';
import { needsFileSystem } from '../disk/capabilities.ts';
import { ServerDisks } from '../disk/server-disks.ts';
import { withDeadline } from '../host/with-deadline.ts';
import type { ControlGroup } from '../host/with-pressure.ts';
import { Startup } from '../lifecycle/startup.ts';
import { ClientLinks } from '../links/client-links.ts';
import type { MessageIds } from '../links/pending-requests.ts';
import type { NodeLog } from '../observation/node-log.ts';
import { ClientForwards } from '../sandbox/client-forwards.ts';
import type { LinkPeer } from '../sandbox/links.ts';
import { NodeLinks } from '../sandbox/node-links.ts';
import { publishedRules } from '../sandbox/published-ports.ts';
import { SandboxedCluster } from '../sandbox/sandboxed-cluster.ts';
import { nextAddress, nodeAddress } from '../sandbox/subnet.ts';
import { TrafficObserver } from '../sandbox/traffic-observer.ts';
import { wallMsOf } from '../sandbox/tunnel/tunnel.ts';
import type { Cluster, ClusterSpec } from '../types.ts';
import { createProgramAbilities } from './abilities/programs.ts';
import { createServerAbilities } from './abilities/servers.ts';
import { type Engine, engineLost, pingEngine } from './engine/engine.ts';
import { runLabels } from './engine/labels.ts';
import { Resources } from './engine/resources.ts';
import { type NodeImage, PROGRAM_PATH, STORAGE_PATH } from './images/node-image.ts';
import type { ServerImages } from './images/server-image.ts';
import type { Network, RunName } from './network/network.ts';
import { publishPorts } from './network/translate-addresses.ts';
import { TunnelContainer } from './network/tunnel-container.ts';
import type { ClusterNode } from './nodes/cluster-node.ts';
import { NODE_PORT, type NodePlace } from './nodes/container-specs.ts';
import { createProgramNode } from './nodes/program-node.ts';
import { createServerNode, ServerNode, type ServerNodeParts } from './nodes/server-node.ts';
import { prepareRun, type RunPreparation } from './prepare-run.ts';
import { ContainerVolumes } from './storage/container-volumes.ts';
import { DISK_SUFFIX, DiskContainer } from './storage/disk-container.ts';
import { takeSnapshot } from './storage/take-snapshot.ts';
import { type CopyParts, restoreVolumes } from './storage/volume-copies.ts';

/** How long an unresponsive sandbox may delay the end of a run. */
const LAST_ASSERTIONS_MS = 10_000;
const STARTUP_POLL_MS = 250;

/** Before it is known what a node needs. */
type NewPlace = Omit<NodePlace, 'volumeName' | 'ports'>;

/** Its abilities beyond processes and links depend on the kind of its nodes: see `./abilities/`. */
export class DockerCluster extends SandboxedCluster<ClusterNode> implements Cluster {
  remote?: Remote;
  snapshots?: Snapshots;
  readonly #engine: Engine;
  readonly #image: NodeImage;
  readonly #servers: ServerImages;
  readonly #spec: ClusterSpec;
  /** Null if the nodes are not servers. */
  readonly #deployment: Deployment | null;
  readonly #resources: Resources;
  /** Null where no fault will hit the connections of clients. */
  readonly #clients: ClientLinks | ClientForwards | null;
  readonly #observer: TrafficObserver;
  readonly #messageIds: MessageIds = { next: 1 };
  /** With their first addresses. */
  #peers: readonly LinkPeer[] = [];
  #diskContainer: DiskContainer | null = null;
  #tunnelContainer: TunnelContainer | null = null;
  #volumes: ContainerVolumes | null = null;
  /** Set for a snapshot. A service may then exit because another one has stopped. */
  #isShuttingDown = false;
  /** A snapshot is restored while the network and the sandboxes start. */
  #restored: Promise<void> = Promise.resolve();
  #facts: JsonObject = {};
  #prepared: RunPreparation | null = null;
  /** What the nodes run, as text; null where it comes with Ordeal. */
  #program: string | null = null;

  /** Makes nothing yet; `stop()` may be called at any time from here on. */
  constructor(engine: Engine, image: NodeImage, servers: ServerImages, spec: ClusterSpec) {
    super(spec);
    this.#engine = engine;
    this.#image = image;
    this.#servers = servers;
    this.#spec = spec;
    this.#resources = new Resources(engine);
    const { implementation } = spec;
    this.#deployment =
      implementation.kind === 'program'
        ? null
        : deploymentOf({ ...spec, implementation: serverOf(implementation) }, 'docker');
    this.#observer = new TrafficObserver(this.#deployment?.members ?? spec.nodes);
    const disturbed = spec.needs?.includes('disturb-clients') === true;
    const random = createRandom(spec.seed).fork('clients');
    const nodeOf = (id: NodeId): ClusterNode => this.member(id);
    if (spec.implementation.kind === 'program') {
      this.#clients = disturbed ? new ClientLinks(this.clock, random) : null;
      Object.assign(this, createProgramAbilities(nodeOf, this.#clients, this.events));
    } else {
      const mayMove = spec.needs?.includes('change-address') === true;
      this.#clients =
        disturbed || mayMove
          ? new ClientForwards(this.clock, random, mayMove, spec.gate?.call)
          : null;
      const relocate = (id: NodeId): Promise<void> => this.#relocate(id);
      const time = {
        clock: this.clock,
        wallMs: () => wallMsOf(this.#tunnelContainer?.tunnel ?? null),
      };
      Object.assign(
        this,
        createServerAbilities(nodeOf, this.#clients, this.events, relocate, time),
      );
      Object.assign(this, { traffic: this.#observer.ability });
    }
  }

  controlGroupOf(id: NodeId): ControlGroup {
    return this.member(id).controlGroup;
  }

  get facts(): JsonObject {
    return this.#facts;
  }

  /**
   * Starts everything. Rejects with what went wrong; what was made until then is left to `stop()`.
   */
  async start(): Promise<void> {
    const { implementation, snapshot } = this.#spec;
    if (implementation.kind === 'program') {
      this.#program = (await implementation.packed?.()) ?? null;
    }
    const deployment = this.#deployment;
    if (deployment !== null) {
      checkSettings(deployment);
      checkAddressChanges(this.#spec, deployment);
      await this.prepareTracing(this.#spec, (id) => this.#server(id).sidecars);
    }
    const parts = this.#copyParts();
    if (snapshot !== undefined) this.#restored = restoreVolumes(parts, snapshot);
    // Its failure is reported where the volumes are first needed.
    this.#restored.catch(() => undefined);
    this.#prepared = await prepareRun({
      ...parts,
      deployment,
      images: this.#servers,
      spec: this.#spec,
    });
    if (needsFileSystem(this.#spec)) await this.#startStorage(this.#prepared);
    const { network, addresses } = this.#prepared;
    if (!network.isHere) await this.#startTunnel(network);
    const onCall = this.#spec.gate?.call;
    const helpers =
      onCall === undefined ? stubIds(implementation) : (deployment?.services.helpers ?? []);
    this.#peers = [...this.nodes, ...helpers].map((id, index) => ({
      id,
      address: nodeAddress(network.subnet, index),
      fixedAddresses: addresses.members[index]?.fixedAddresses ?? [],
      published: addresses.members[index]?.published ?? [],
      // Only of programs is it known that each of their connections carries messages one way.
      port: implementation.kind === 'program' ? NODE_PORT : null,
    }));
    this.nodeLinks = new NodeLinks({
      clock: this.clock,
      peers: this.#peers,
      clients: this.#clients,
      endOf: (id) => this.member(id).sandbox,
      onCall,
    });
    if (deployment !== null) await this.#startServers(deployment, network);
    else await Promise.all(this.nodes.map((id) => this.#startProgram(id, network)));
    this.#facts = this.#gatherFacts(network);
  }

  #copyParts(): CopyParts {
    return {
      engine: this.#engine,
      resources: this.#resources,
      imageId: this.#image.id,
      run: this.#run(),
    };
  }

  async #startStorage({ copy }: RunPreparation): Promise<void> {
    const { id, cell, name } = this.#run();
    this.#diskContainer = new DiskContainer(this.#engine, this.#image.id, `${name}${DISK_SUFFIX}`);
    const client = await this.#diskContainer.start(this.#resources, runLabels(id, cell));
    const disks = new ServerDisks(client, this.#spec, this.diskHost());
    this.disks = disks.ability;
    this.#volumes = new ContainerVolumes(disks);
    await this.#restored;
    await this.#volumes.mountCopies(copy);
  }

  async #startTunnel(network: Network): Promise<void> {
    const { id, cell } = this.#run();
    const container = new TunnelContainer(this.#engine, this.clock, (error) => this.fail(error));
    this.#tunnelContainer = container;
    const { tunnel } = container;
    this.remote = {
      wallMs: () => wallMsOf(tunnel),
      stalls: () => tunnel.heartbeat.stalls,
      processorShare: async () => this.member(this.nodes[0] ?? '').sandbox.agent.processorShare(),
    };
    const labels = runLabels(id, cell);
    await container.start(this.#resources, { network, labels, image: this.#image });
  }

  #run(): RunName {
    const { runId, system, seed } = this.#spec;
    // The engine's names allow less than run ids may hold.
    const allowed = runId.replace(/[^A-Za-z0-9_.-]/g, '-');
    // The end tells runs of a system apart.
    const name = `ordeal-${allowed.slice(0, 30)}${allowed.slice(30).slice(-50)}`;
    return { id: runId, cell: `${system}/${seed}`, name };
  }

  async #startProgram(id: NodeId, network: Network): Promise<void> {
    const node = await this.#addMember(id, network, this.#peer(id).address);
    if (!this.#spec.spares?.includes(id)) await node.start();
  }

  /** All sandboxes come first, so that every name resolves when the first server starts. */
  async #startServers(deployment: Deployment, network: Network): Promise<void> {
    const members = await Promise.all(
      deployment.members.map((id, index) =>
        this.#addMember(id, network, nodeAddress(network.subnet, index)),
      ),
    );
    await this.#restored;
    const servers = members.filter((member) => member instanceof ServerNode);
    this.startup = new Startup({
      implementation: deployment.services,
      clock: this.clock,
      pollMs: STARTUP_POLL_MS,
      spec: this.#spec,
      start: (id) => this.control.start(id),
      isAbandoned: () => this.isStopping || this.hasFailed,
    });
    this.snapshots = {
      take: () => {
        this.#isShuttingDown = true;
        const traffic = this.#observer.ability;
        return takeSnapshot({
          ...this.#copyParts(),
          services: deployment.services,
          servers,
          traffic,
          addresses: members.map((_, index) => nodeAddress(network.subnet, index)),
        });
      },
    };
    this.control.attach();
    await this.startup.run(servers.filter(({ id }) => !this.#spec.spares?.includes(id)));
  }

  /** Creates a node or a helper, without starting it. */
  async #addMember(id: NodeId, network: Network, address: string): Promise<ClusterNode> {
    const node = await this.#createNode(this.#placeOf(id, network, address), this.openLog(id));
    this.members.set(id, node);
    node.sandbox.agent.onLost((reason) => void this.#sandboxLost(node, reason));
    const isPeer = this.#peers.some((peer) => peer.id === id);
    if (isPeer) await this.nodeLinks?.prepare(id, this.#spec.needs ?? []);
    return node;
  }

  #placeOf(id: NodeId, network: Network, address: string): NewPlace {
    const run = this.#run();
    const name = `${run.name}-${id.replace(/[^A-Za-z0-9_.-]/g, '-')}`;
    return {
      id,
      sandboxName: `${name}-sandbox`,
      containerName: name,
      network,
      tunnel: this.#tunnelContainer?.tunnel ?? null,
      address,
      labels: runLabels(run.id, run.cell),
      image: this.#image,
    };
  }

  #createNode(place: NewPlace, log: NodeLog): Promise<ClusterNode> {
    const { id, containerName } = place;
    const onExit = (reason: string, code?: number): void => {
      if (!this.#isShuttingDown) this.exited(id, reason, code);
    };
    const onLost = (reason: string): void => void this.#containerLost(id, reason);
    if (this.#deployment !== null) {
      return this.#createServer(place, { deployment: this.#deployment, log, onExit, onLost });
    }
    return createProgramNode({
      engine: this.#engine,
      resources: this.#resources,
      log,
      onExit,
      onLost,
      place: { ...place, volumeName: `${containerName}-data`, ports: [NODE_PORT] },
      config: this.#hostConfig(id),
      launches: this.launchTable,
      program: this.#program,
      clock: this.clock,
      startWithinMs: this.#spec.startWithinMs,
      messageIds: this.#messageIds,
    });
  }

  async #createServer(
    place: NewPlace,
    about: Pick<ServerNodeParts, 'deployment' | 'log' | 'onExit' | 'onLost'>,
  ): Promise<ServerNode> {
    const hostOf = (node: NodeId): string => this.#peer(node).address;
    const { hostname, aliases = [] } = about.deployment.planned(place.id);
    // The ports of all versions, because the tunnel's entrances are opened once.
    const ports = about.deployment
      .versionsOf(place.id)
      .flatMap((node) => Object.values(node.ports));
    assert(this.#prepared !== null, 'the run is prepared');
    const { copy, addresses } = this.#prepared;
    const server = await createServerNode({
      copy,
      addresses,
      volumes: this.#volumes,
      tracing: this.tracing?.of(place.id),
      launches: this.launchTable,
      ...about,
      spec: this.#spec,
      hostOf,
      images: this.#servers,
      engine: this.#engine,
      resources: this.#resources,
      place: {
        ...place,
        volumeName: null,
        ports: [...new Set(ports)],
        aliases,
        ...(hostname === undefined ? {} : { hostname }),
      },
    });
    const fixedAddresses = addresses.members.find(({ id }) => id === place.id)?.fixedAddresses;
    await this.#observer.add({
      id: place.id,
      addresses: [place.address, ...(fixedAddresses ?? [])],
      agent: server.sandbox.agent,
      firewall: this.#image.facilities.firewall,
    });
    return server;
  }

  #server(id: NodeId): ServerNode {
    const node = this.member(id);
    assert(node instanceof ServerNode, `${id} is a server`);
    return node;
  }

  async #relocate(id: NodeId): Promise<void> {
    const node = this.#server(id);
    assert(this.nodeLinks !== null, 'the cluster has a network');
    const from = node.host;
    const to = nextAddress(from, this.members.size);
    this.#observer.addAddress(id, to);
    await this.nodeLinks.move(id, to, () => node.sandbox.moveTo(to, this.#engine));
    await Promise.all(
      [...this.members.values()].map(({ sandbox }) => sandbox.forgetNeighbour(from)),
    );
    const { members = [], hostGateway } = this.#prepared?.addresses ?? {};
    if (hostGateway === undefined) return;
    const rules = publishedRules(
      members.map((member) => ({ ...member, address: this.#server(member.id).host })),
    );
    const { firewall } = this.#image.facilities;
    await Promise.all(
      [...this.members.values()].map(({ sandbox }) => publishPorts(sandbox.agent, firewall, rules)),
    );
  }

  #hostConfig(id: NodeId): HostConfig {
    const { runId, system, bugs, options, seed } = this.#spec;
    const peers = this.#peers.filter((peer) => peer.id !== id);
    return {
      run: runId,
      system,
      program: this.#program === null ? null : PROGRAM_PATH,
      id,
      nodes: initialNodes(this.#spec),
      bugs,
      options,
      seed,
      storage: STORAGE_PATH,
      transport: {
        kind: 'tcp',
        listen: { host: '0.0.0.0', port: NODE_PORT },
        peers: Object.fromEntries(
          peers.map((peer) => [peer.id, { host: peer.address, port: NODE_PORT }]),
        ),
      },
    };
  }

  #gatherFacts(network: Network): JsonObject {
    const { address, version, apiVersion, kernel } = this.#engine;
    const { id, tag, facilities } = this.#image;
    return {
      engine: { address, version, apiVersion, kernel },
      image: { id, tag },
      firewall: facilities.firewall,
      faketime: facilities.found.faketime.works,
      network: network.subnet.cidr,
      tunnel: !network.isHere,
      ...(this.#spec.snapshot && { fromSnapshot: true }),
      node: process.version,
      nodes: Object.fromEntries(
        this.#peers.map((peer) => [
          peer.id,
          { address: peer.address, ...this.member(peer.id).facts },
        ]),
      ),
    };
  }

  #peer(id: NodeId): LinkPeer {
    assert(this.nodeLinks !== null, 'the cluster has a network');
    return this.nodeLinks.peer(id);
  }

  protected async remove(): Promise<readonly string[]> {
    if (this.#clients instanceof ClientForwards) await this.#clients.close();
    this.#tunnelContainer?.close();
    const nodes = [...this.members.values()];
    await Promise.all(nodes.map((node) => this.#readLastAssertions(node)));
    await Promise.all(nodes.map((node) => this.#spec.saveData?.(node.id, node.dataFiles())));
    for (const node of nodes) node.close();
    await this.#volumes?.disks.killAll();
    const mounts = (await this.#diskContainer?.stop()) ?? [];
    const left = [...mounts, ...(await this.#resources.remove())];
    // What is left in an engine that is there could not be removed; else the run has lost it.
    if (left.length > 0 && !(await pingEngine(this.#engine))) this.fail(engineLost(this.#engine));
    return left;
  }

  async #readLastAssertions({ sandbox, log }: ClusterNode): Promise<void> {
    try {
      await withDeadline(sandbox.agent.closeAssertions(), LAST_ASSERTIONS_MS, 'reading assertions');
    } catch (error) {
      log.reportAssertion({ kind: 'dropped', text: messageOf(error) });
    }
  }

  async #containerLost(id: NodeId, reason: string): Promise<void> {
    if (this.isStopping) return;
    const error = new HarnessError({
      message: `the container of ${id} was lost: ${sanitize(reason.trim())}`,
      hint: 'if a proxy is in front of the engine, raise its idle timeout',
    });
    this.fail((await pingEngine(this.#engine)) ? error : engineLost(this.#engine));
  }

  /** A sandbox never ends by itself: either the engine is gone, or somebody removed it. */
  async #sandboxLost(node: ClusterNode, reason: string): Promise<void> {
    const error = await this.#explainLoss(node, reason);
    if (!this.isStopping) this.fail(error);
  }

  async #explainLoss(node: ClusterNode, reason: string): Promise<HarnessError> {
    if (!(await pingEngine(this.#engine))) return engineLost(this.#engine);
    const why = await node.sandbox.endedBecause().catch((error: unknown) => String(error));
    return new HarnessError({
      message: `the sandbox of ${node.id} was lost: ${sanitize(why ?? reason)}`,
      hint: 'the container was removed externally, or the machine is out of memory: run `ordeal doctor`, then try again',
    });
  }
}
