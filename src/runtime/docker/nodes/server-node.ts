// One node that is a server of its own, or several that belong together: each process is a
// container in the sandbox's network. Containers are made anew where a life is described otherwise
// than the one before.

import type Docker from 'dockerode';
import { assert, NodeError } from '../../../base/errors.ts';
import type { JsonObject } from '../../../base/json.ts';
import type { MetricValues, NodeId } from '../../../node/types.ts';
import type { Launch } from '../../abilities/launches.ts';
import type { Shutdown } from '../../abilities/processes.ts';
import type { Address, NodePorts } from '../../abilities/servers.ts';
import { disturbsClocks } from '../../clocks/wrong-clocks.ts';
import type { AddressPlan } from '../../deployment/address-plan.ts';
import type { DeployedNode, Deployment } from '../../deployment/deployment.ts';
import { firstLaunch, type LaunchSpec, type LaunchTable } from '../../deployment/launch-table.ts';
import { fingerprintOf, programDigest } from '../../deployment/server-versions.ts';
import { absoluteDirectories, mountsOf } from '../../deployment/volumes.ts';
import type { ControlGroup } from '../../host/with-pressure.ts';
import type { Dependency, ServerNode as ServerDescription } from '../../implementation.ts';
import type { HealthProbe } from '../../lifecycle/health-monitor.ts';
import { joinShutdowns } from '../../lifecycle/join-shutdowns.ts';
import type { StartingService } from '../../lifecycle/startup.ts';
import { reportRedirection } from '../../observation/assertion-output.ts';
import type { DataFile } from '../../observation/data-files.ts';
import type { NodeLog } from '../../observation/node-log.ts';
import { readNodeListeners } from '../../sandbox/node-listeners.ts';
import { tracingEnvironment } from '../../sandbox/tracing/environment.ts';
import type { ClusterSpec, NodeState } from '../../types.ts';
import { containerHealth } from '../containers/container-health.ts';
import { createContainer } from '../containers/create-container.ts';
import { call } from '../engine/engine.ts';
import { packTar } from '../engine/tar.ts';
import type { ImageHealth } from '../images/image-health.ts';
import type { ServerImages } from '../images/server-image.ts';
import { fixedHosts } from '../network/fixed-addresses.ts';
import { networkSettingsOf } from '../network/network-settings.ts';
import { translateAddresses } from '../network/translate-addresses.ts';
import { withoutProjectFiles } from '../storage/container-data.ts';
import type { ContainerVolumes } from '../storage/container-volumes.ts';
import type { ProjectCopy } from '../storage/project-copy.ts';
import { VolumeOwners } from '../storage/volume-owners.ts';
import type { ClusterNode } from './cluster-node.ts';
import { NodeContainer } from './node-container.ts';
import { createSandbox, type Sandbox } from './sandbox.ts';
import { ServerSidecars, type SidecarParts } from './server-sidecars.ts';
import {
  assertionPath,
  customAssertionPath,
  engineVolume,
  type ServerContainer,
  serverSpec,
} from './server-specs.ts';
import { writtenFiles } from './written-files.ts';

export interface ServerNodeParts extends SidecarParts {
  readonly deployment: Deployment;
  readonly images: ServerImages;
  readonly copy: ProjectCopy;
  readonly addresses: AddressPlan;
  /** Null without storage faults. */
  readonly volumes: ContainerVolumes | null;
  readonly spec: LaunchSpec &
    SidecarParts['spec'] &
    Pick<ClusterSpec, 'needs' | 'onWarning' | 'snapshot' | 'secrets'>;
  readonly launches: LaunchTable;
  /** The address under which nodes reach a node. */
  readonly hostOf: (node: NodeId) => string;
  readonly log: NodeLog;
  readonly onExit: (reason: string, code: number) => void;
  readonly onLost: (reason: string) => void;
}

export class ServerNode implements ClusterNode, StartingService {
  readonly #parts: ServerNodeParts;
  readonly sandbox: Sandbox;
  readonly log: NodeLog;
  /** Null unless the plan sets clocks or traces functions. */
  readonly #sidecars: ServerSidecars | null;
  #containers: readonly NodeContainer[] = [];
  /** What the containers were made of, as text. */
  #made = '';
  readonly #images = new Set<string>();
  /** By process, the volumes of all its images so far. A later image may not declare them. */
  readonly #imageVolumes = new Map<string, readonly string[]>();
  #owners = new VolumeOwners();
  readonly #volumes = new Set<string>();
  /** That of its first process. */
  #imageHealth: ImageHealth | null = null;
  #lives = 0;
  #ports: ServerDescription['ports'];
  #processes: ServerDescription['processes'] = [];
  /** Names of processes that are to stay down. */
  readonly #kept = new Set<string | undefined>();

  constructor(parts: ServerNodeParts, sandbox: Sandbox) {
    this.#parts = parts;
    this.sandbox = sandbox;
    this.log = parts.log;
    this.#ports = parts.deployment.planned(this.id).ports;
    const { nodes, needs = [] } = parts.spec;
    const needsSidecars = needs.some(disturbsClocks) || parts.tracing !== undefined;
    this.#sidecars = needsSidecars && nodes.includes(this.id) ? new ServerSidecars(parts) : null;
  }

  get id(): string {
    return this.#parts.place.id;
  }

  /** What must have come about before its first life. */
  get after(): readonly Dependency[] {
    return this.#parts.deployment.planned(this.id).after ?? [];
  }

  /** Whether its first process runs. */
  get isUp(): boolean {
    return this.#containers[0]?.isUp === true;
  }

  /** That of its first process; null unless that has exited. */
  get exitCode(): number | null {
    return this.#containers[0]?.exitCode ?? null;
  }

  /** The engine's names of the volumes that it can write to. */
  get volumes(): readonly string[] {
    return [...this.#volumes];
  }

  async start(): Promise<void> {
    const disks = this.#parts.volumes?.disks;
    await disks?.beforeStart(this.id);
    if (this.isUp) return;
    // A server that exited by itself may have left its sidecars.
    await this.kill();
    this.log.beginIncarnation();
    this.#lives += 1;
    const launch = this.#parts.launches.next(this.id);
    const earlierStarts = this.#parts.spec.snapshot === undefined ? 0 : 1;
    const described = this.#describe(launch, earlierStarts + this.#lives);
    this.#ports = described.ports;
    this.#processes = described.processes;
    const text = JSON.stringify([described.processes, described.directories]);
    const make = (): Promise<void> => this.#make(described);
    if (text !== this.#made) await (disks?.setUp(this.id, make) ?? make());
    this.#made = text;
    await this.#noteVersion(launch);
    for (const [index, container] of this.#containers.entries()) {
      const { name } = described.processes[index] ?? {};
      if (!this.#kept.has(name)) await this.#begin(container);
    }
  }

  /** The next start creates new containers, and gives the volumes their owners and files again. */
  forgetSetup(): void {
    this.#made = '';
    this.#owners = new VolumeOwners();
  }

  #describe(launch: Launch, incarnation: number): DeployedNode {
    const { deployment, hostOf } = this.#parts;
    return deployment.describe(this.id, { host: hostOf }, launch, incarnation);
  }

  async #noteVersion({ version }: Launch): Promise<void> {
    if (version === undefined) return;
    const { spec, images, launches } = this.#parts;
    const used = await Promise.all(this.#processes.map((one) => images.of(one)));
    const ids = used.map(({ id, mainModule }) => (mainModule ? programDigest(mainModule) : id));
    const first = { ...firstLaunch(spec, this.id), version };
    const reference = this.#describe(first, 1);
    launches.started(this.id, { version }, fingerprintOf(ids, reference));
  }

  async #begin(container: NodeContainer): Promise<void> {
    if (container.isUp) return;
    const process = this.#processes[this.#containers.indexOf(container)];
    assert(process !== undefined, 'a container has a process');
    await this.sandbox.agent.openAssertions(assertionPath(process), this.log.reportAssertion);
    await (this.#sidecars?.start(container) ?? container.start(this.#parts.resources));
  }

  get host(): string {
    return this.#parts.hostOf(this.id);
  }

  /** Where a port can be reached from here. Throws where the node has none of that name. */
  address(name: string): Address {
    const port = this.#ports[name];
    assert(port !== undefined, `${this.id} has a port ${name}`);
    return this.sandbox.wayTo(port);
  }

  async ports(): Promise<NodePorts> {
    return { declared: this.#ports, listening: await readNodeListeners(this.sandbox.agent) };
  }

  get controlGroup(): ControlGroup {
    const [first] = this.#containers;
    assert(first !== undefined, 'a node has a process');
    return first.controlGroup;
  }

  get facts(): JsonObject {
    return { images: [...this.#images], ports: this.#ports };
  }

  async #make({ processes, directories }: DeployedNode): Promise<void> {
    const { place, images, resources, copy } = this.#parts;
    await Promise.all(this.#containers.map((container) => container.remove()));
    const containers: NodeContainer[] = [];
    // In order, so that the main process gets the volumes that it shares with its sidecars.
    for (const [index, process] of processes.entries()) {
      const image = await images.of(process);
      this.#images.add(image.id);
      if (index === 0) this.#imageHealth = image.health;
      reportRedirection(customAssertionPath(process, image), this.log.reportAssertion);
      const name = index === 0 ? place.containerName : `${place.containerName}-${process.name}`;
      const mounts = process.container?.mounts ?? [];
      const taken = new Set(mounts.map(({ target }) => target));
      // What an image keeps outlives a kill only in a volume of the run.
      const kept = [...(this.#imageVolumes.get(process.name) ?? []), ...image.volumes];
      this.#imageVolumes.set(process.name, [...new Set(kept)]);
      const own = absoluteDirectories(process, directories, image.workingDir);
      const folders = [...new Set([...own, ...kept])].filter((one) => !taken.has(one));
      for (const { volume, isReadOnly } of mountsOf(this.id, process, folders)) {
        const volumeName = engineVolume(place, volume);
        if (volumeName !== null) resources.note('volume', volumeName);
        if (!isReadOnly) this.#volumes.add(volumeName ?? copy.volume);
      }
      containers.push(await this.#makeContainer({ name, process, image, folders, copy }));
    }
    this.#containers = containers;
  }

  async #makeContainer(made: ServerContainer): Promise<NodeContainer> {
    const { log, onExit, onLost, volumes } = this.#parts;
    const create = (): Promise<Docker.Container> => this.#createContainer(made);
    const container = await (volumes?.create(this.id, made, create) ?? create());
    const { memoryBytes = null } = made.process;
    const { hasTerminal = false } = made.process.container ?? {};
    return new NodeContainer(this.id, container, log, { onExit, onLost, memoryBytes, hasTerminal });
  }

  async #createContainer(made: ServerContainer): Promise<Docker.Container> {
    const { engine, resources, place, spec } = this.#parts;
    const what = `creating ${this.id}`;
    const container = await call(
      what,
      resources.make('container', made.name, () =>
        createContainer(engine, serverSpec(place, made, tracingEnvironment(spec.needs))),
      ),
    );
    const owned = await call(what, this.#owners.entriesFor(made, container));
    // Restored volumes already have their owners, and the modes that the server chose.
    const isRestored = spec.snapshot !== undefined && this.#lives === 1;
    const entries = [
      ...(isRestored ? [] : owned),
      ...(await call(what, writtenFiles(made, container))),
    ];
    if (entries.length > 0) {
      await call(what, container.putArchive(packTar(entries), { path: '/' }));
    }
    return container;
  }

  async kill(): Promise<void> {
    await Promise.all(this.#containers.map((container) => container.kill()));
    await this.sandbox.refreshPorts();
  }

  /** See `Servers.setProcess`. */
  async setProcess(name: string, isUp: boolean): Promise<void> {
    const container =
      this.#containers[this.#processes.findIndex((process) => process.name === name)];
    assert(container !== undefined || this.#lives === 0, `${this.id} has a process ${name}`);
    if (!isUp) {
      this.#kept.add(name);
      return await container?.kill();
    }
    this.#kept.delete(name);
    // It comes back with its node, where that is down.
    if (this.isUp && container !== undefined) await this.#begin(container);
  }

  async terminate(graceMs?: number): Promise<Shutdown | null> {
    const shutdowns = this.#processes.map(
      ({ stop }, index) => this.#containers[index]?.terminate(graceMs ?? stop.graceMs) ?? null,
    );
    return joinShutdowns(await Promise.all(shutdowns));
  }

  async pause(): Promise<void> {
    await Promise.all(this.#containers.map((container) => container.pause()));
  }

  async resume(): Promise<void> {
    await Promise.all(this.#containers.map((container) => container.resume()));
  }

  /** Down once its first process is; paused only when all are. */
  async state(isPoll?: boolean): Promise<NodeState> {
    const states = await Promise.all(this.#containers.map((container) => container.state(isPoll)));
    const [first] = states;
    if (first === undefined) return { status: 'down', life: null };
    const isPaused = states.every(({ status }) => status !== 'running');
    if (first.status === 'down' || isPaused) return first;
    return { ...first, status: 'running' };
  }

  /** In its first container; see `Servers.execute`. */
  async execute(
    argv: readonly string[],
    signal: AbortSignal,
    onStderr?: (text: string) => void,
  ): Promise<string> {
    const { stdout, isVerified } = await this.#commandContainer.execute(argv, signal, onStderr);
    const { engine, place, spec } = this.#parts;
    const mayHaveProxy = place.tunnel !== null || !engine.address.startsWith('unix:');
    if (!isVerified && mayHaveProxy) {
      const text = `commands on ${this.id} cannot run through /bin/sh, so Ordeal cannot detect output that a proxy in front of the engine has cut off`;
      spec.onWarning?.({ code: 'output-unverified', text });
    }
    return stdout;
  }

  get #commandContainer(): NodeContainer {
    const [first] = this.#containers;
    if (first === undefined) {
      throw new NodeError({ message: `cannot run a command on ${this.id}: it was never started` });
    }
    return first;
  }

  /** Whether its definition has a health check. */
  get isChecked(): boolean {
    return (this.#processes[0]?.healthcheck ?? []).length > 0;
  }

  probeHealth(): HealthProbe {
    assert(this.#imageHealth !== null, `${this.id} has been started`);
    return containerHealth({
      id: this.id,
      command: this.#processes[0]?.healthcheck,
      image: this.#imageHealth,
      hasPorts: Object.keys(this.#ports).length > 0,
      agent: this.sandbox.agent,
      secrets: this.#parts.spec.secrets,
      container: () => this.#commandContainer,
    });
  }

  lastLines(): readonly string[] {
    return this.log.lastLines();
  }

  get sidecars(): ServerSidecars {
    assert(this.#sidecars !== null, 'the plan sets clocks or traces functions');
    return this.#sidecars;
  }

  /** Of its first process. */
  async metrics(): Promise<MetricValues | null> {
    return (await this.#containers[0]?.metrics(this.sandbox.container)) ?? null;
  }

  async *dataFiles(): AsyncIterable<DataFile> {
    await this.kill();
    const seen = new Set<string>();
    const mounts = this.#processes.flatMap(({ container }) => container?.mounts ?? []);
    for (const container of this.#containers)
      yield* withoutProjectFiles(container.dataFiles(seen), mounts);
  }

  async mayStoreData(): Promise<boolean> {
    const provided = this.#processes.flatMap(({ files }) => Object.keys(files));
    // A restart may be replacing the containers.
    const answers = await Promise.all(
      this.#containers.map((each) => each.mayStoreData(provided).catch(() => true)),
    );
    return answers.length === 0 || answers.includes(true);
  }

  close(): void {
    this.#sidecars?.close();
    this.sandbox.agent.close();
  }
}

/** Makes a node's sandbox and starts it; its first life is not begun. */
export async function createServerNode(parts: ServerNodeParts): Promise<ServerNode> {
  const { engine, resources, place, addresses } = parts;
  const own = addresses.members.find(({ id }) => id === place.id);
  assert(own !== undefined, `${place.id} has an address`);
  const { processes } = parts.deployment.planned(place.id);
  const settings = networkSettingsOf(processes, fixedHosts(addresses, own));
  const sandbox = await createSandbox(engine, resources, { ...place, settings });
  await sandbox.start(resources);
  await translateAddresses(sandbox.agent, place, addresses, own);
  const node = new ServerNode(parts, sandbox);
  parts.volumes?.disks.add(place.id, {
    agentPid: (await call(`inspecting ${place.id}`, sandbox.container.inspect())).State.Pid,
    root: '/',
    isUp: () => node.isUp,
    kill: () => node.kill(),
    onWiped: () => node.forgetSetup(),
  });
  return node;
}
