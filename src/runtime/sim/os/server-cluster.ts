// A cluster of ordinary servers in virtual time: Node.js programs and stepped databases, connected
// by simulated TCP.

import type { Clock } from '../../../base/clock.ts';
import { assert, messageOf } from '../../../base/errors.ts';
import type { JsonObject } from '../../../base/json.ts';
import { createRandom } from '../../../base/random.ts';
import type { NodeId } from '../../../node/types.ts';
import { startError } from '../../abilities/refusals.ts';
import { planAddresses } from '../../deployment/address-plan.ts';
import type { Deployment } from '../../deployment/deployment.ts';
import { LaunchTable } from '../../deployment/launch-table.ts';
import { ServiceControl } from '../../lifecycle/service-control.ts';
import { Startup } from '../../lifecycle/startup.ts';
import type { Cluster, ClusterAbilities, ClusterSpec, NodeExit, NodeState } from '../../types.ts';
import { createSimClocks } from '../abilities/clocks.ts';
import { SimServerDisks } from '../files/disks.ts';
import { SimHolds } from '../hold/holds.ts';
import { checkNodeSupport } from '../nodejs/self-test.ts';
import { threadsStopped } from '../nodejs/thread.ts';
import type { NodeCommand, NodeOptions, NodeProcess } from '../nodejs/types.ts';
import { createVirtualClock, Scheduler, scheduleForHarness } from '../scheduler.ts';
import { watchSends } from '../send-watch.ts';
import { createWorld } from '../sim-cluster.ts';
import { SimLogs } from '../sim-log.ts';
import type { SimOptions } from '../sim-options.ts';
import { TcpNetwork } from '../tcp/network.ts';
import { createMachineProcesses, createMachineServers } from './abilities.ts';
import { startClientProcess } from './client-process.ts';
import { cannotSimulate, createDrivers } from './drivers.ts';
import { RefusalLog } from './incidents.ts';
import { Installation } from './installation.ts';
import { Machine, type MachineParts } from './machine.ts';
import { Notices } from './notices.ts';
import { createSimPressure } from './pressure.ts';
import { programFacts } from './program-facts.ts';
import type { RunningProcess } from './running-process.ts';
import { startingMachine } from './starting-machine.ts';

const STARTUP_POLL_MS = 20;

export class SimServerCluster implements Cluster {
  readonly nodes: readonly NodeId[];
  readonly clock: Clock;
  readonly processes: ClusterAbilities['processes'];
  readonly links: ClusterAbilities['links'];
  readonly holds: ClusterAbilities['holds'];
  readonly clocks: ClusterAbilities['clocks'];
  readonly disks: SimServerDisks['ability'];
  readonly pressure: ClusterAbilities['pressure'];
  readonly launches: ClusterAbilities['launches'];
  readonly servers: ClusterAbilities['servers'];
  readonly observation: ClusterAbilities['observation'];
  readonly traffic: ClusterAbilities['traffic'];
  readonly refusals: ClusterAbilities['refusals'];
  readonly #spec: ClusterSpec;
  readonly #parts: MachineParts;
  readonly #machines: readonly Machine[];
  readonly #logs: SimLogs | null;
  readonly #exits: Notices<NodeExit>;
  readonly #failures: Notices<Error>;
  readonly #startup: Startup;
  readonly #control: ServiceControl;
  readonly #clients: RunningProcess[] = [];
  #isStopped = false;

  constructor(spec: ClusterSpec, deployment: Deployment, options: SimOptions) {
    const random = (options.random ?? createRandom(spec.seed)).fork('sim');
    const scheduler = new Scheduler((error) => this.#failures.send(error));
    scheduler.expectSlowEvents();
    for (const { at, act } of options.appointments ?? []) scheduleForHarness(scheduler, at, act);
    this.#spec = spec;
    this.nodes = spec.nodes;
    this.clock = createVirtualClock(scheduler);
    this.#exits = new Notices(scheduler);
    this.#failures = new Notices(scheduler);
    this.#startup = new Startup({
      implementation: deployment.services,
      clock: this.clock,
      pollMs: STARTUP_POLL_MS,
      spec,
      start: (id) => this.#control.start(id),
      isAbandoned: () => this.#isStopped || this.#failures.hasPending,
    });
    this.#control = new ServiceControl({
      gate: spec.gate,
      clock: this.clock,
      service: (id) => this.#machine(id),
      disks: () => this.disks,
      startup: () => this.#startup,
      isStopping: () => this.#isStopped,
    });
    this.#logs = options.keepLogs === true ? new SimLogs(spec.directory, spec.secrets) : null;

    const world = createWorld(scheduler, spec, options, this.#logs);
    const decodesCalls = spec.needs?.includes('decode-calls');
    const network = new TcpNetwork(world, random.fork('network'), spec.gate?.call, decodesCalls);
    const ids = deployment.members;
    const addresses = addHosts(network, deployment);
    const host = (id: NodeId): string => addresses.get(id) ?? id;
    const parts: MachineParts = {
      ...{ world, random, network, nodes: spec.nodes },
      disks: new SimServerDisks({
        ...{ world, spec, random: random.fork('disks') },
        powerOff: (id, reason, isRequested) => this.#powerOff(id, reason, isRequested),
      }),
      launches: new LaunchTable(spec, (id) => this.nodeState(id)),
      refusals: new RefusalLog(),
      exited: (exit) => {
        if (spec.gate === undefined) this.#exited(exit);
        else scheduleForHarness(scheduler, 0, () => this.#exited(exit));
      },
      fail: (error) => this.#failures.send(error),
    };
    this.#parts = parts;
    const installed = { spec, deployment, host, drivers: createDrivers(options) };
    this.#machines = ids.map((id) => new Machine(new Installation(id, installed), parts));
    for (const { id, described } of this.#machines) network.configure(id, described);
    network.addAbsentHosts(deployment.services.absentHosts ?? []);

    const machineOf = (id: NodeId): Machine => this.#machine(id);
    this.processes = createMachineProcesses(machineOf, (id) => this.#control.start(id));
    this.servers = {
      ...createMachineServers(machineOf, host, parts),
      async relocate(id) {
        addresses.set(id, network.moveHost(id));
      },
      lastSent: spec.needs?.includes('disturb-clients') ? network.lastSent : undefined,
      forgetClients: (clients, idleSince) => network.forgetClients(clients, idleSince),
    };
    this.clocks = createSimClocks(machineOf, scheduler);
    this.pressure = createSimPressure(machineOf, this.clock);
    this.observation = {
      next: (event, signal) => world.events.next(event, signal),
      watch: (watcher, signal) => world.events.watch(watcher, signal),
      watchSends: (listener, signal) => watchSends(world, listener, signal),
      hasUnsynced: (id) => parts.disks.hasUnsynced(id),
    };
    this.links = network.links;
    this.holds = new SimHolds(world, spec.nodes, random).ability;
    this.traffic = network.traffic;
    this.disks = parts.disks.ability;
    this.launches = parts.launches.ability;
    this.refusals = parts.refusals.ability;
  }

  get facts(): JsonObject {
    const identities = this.#machines.map(({ installation }) => installation.identities);
    const profile = this.#parts.world.profile as unknown as JsonObject;
    return { node: process.version, profile, ...programFacts(Object.assign({}, ...identities)) };
  }

  /** Does the work that takes real time. `stop` must follow, also if this rejects. */
  async prepare(): Promise<void> {
    for (const { installation } of this.#machines) await installation.prepare();
    const unsupported = this.#machines.flatMap(({ id, installation }) =>
      installation.unsupported().map((process) => [id, process] as const),
    );
    if (unsupported.length > 0) throw cannotSimulate(this.#spec.system, unsupported);
    this.#parts.disks.declare(this.#machines.flatMap(({ installation }) => installation.mounts()));
    await checkNodeSupport();
    for (const { installation } of this.#machines) await installation.open();
  }

  async start(): Promise<void> {
    const { world, network } = this.#parts;
    world.scheduler.run();
    this.#control.attach();
    const machines = this.#machines.filter(({ id }) => !this.#spec.spares?.includes(id));
    try {
      await this.#startup.run(machines.map((machine) => startingMachine(machine, network)));
    } catch (cause) {
      throw startError(this.#spec.system, this.refusals.list(), cause);
    }
  }

  /** Starts a process that reaches the nodes at their endpoints. It ends with the cluster. */
  spawnClient(command: NodeCommand, options: NodeOptions = {}): NodeProcess {
    const { floods } = this.#parts.world.scheduler;
    // The process sends a message for each operation that it completes.
    const onMessage = (message: unknown): void => {
      floods.requests++;
      options.onMessage?.(message);
    };
    const counting = options.onMessage === undefined ? options : { ...options, onMessage };
    const client = startClientProcess(command, counting, this.#parts);
    this.#clients.push(client);
    return client.process;
  }

  /** The log of a node so far; empty if logs are not kept. */
  log(node: NodeId): string {
    return this.#logs?.text(node) ?? '';
  }

  async nodeState(id: NodeId): Promise<NodeState> {
    return this.#machine(id).state();
  }

  onNodeExit(callback: (exit: NodeExit) => void): void {
    this.#exits.listen(callback);
  }

  onFailure(callback: (error: Error) => void): void {
    this.#failures.listen(callback);
  }

  async stop(): Promise<readonly string[]> {
    if (this.#isStopped) return [];
    this.#isStopped = true;
    for (const client of this.#clients) client.end(true);
    for (const machine of this.#machines) machine.kill('the simulation is over', true);
    this.#parts.world.scheduler.stop();
    const results = await Promise.allSettled([
      threadsStopped(),
      ...this.#machines.map(({ installation }) => installation.close()),
      this.#logs?.close(),
    ]);
    return results.flatMap((result) =>
      result.status === 'rejected'
        ? `stopping the simulation failed: ${messageOf(result.reason)}`
        : [],
    );
  }

  #exited(exit: NodeExit): void {
    if (!this.#control.absorbs(exit)) this.#exits.send(exit);
  }

  #machine(id: NodeId): Machine {
    const machine = this.#machines.find((each) => each.id === id);
    assert(machine !== undefined, `${id} is a node of this cluster`);
    return machine;
  }

  /** A supervisor restarts a node that the simulation profile crashed. */
  #powerOff(id: NodeId, reason: string, isRequested: boolean): void {
    const machine = this.#machine(id);
    machine.kill(reason, true);
    if (!isRequested) void machine.start().catch(this.#parts.fail);
  }
}

/** Returns the address of each member: its first fixed one, if it has any. */
function addHosts(network: TcpNetwork, deployment: Deployment): Map<NodeId, string> {
  const { members } = planAddresses(
    deployment.services.subnets ?? [],
    deployment.members.map((id) => ({
      id,
      fixedAddresses: deployment.planned(id).fixedAddresses ?? [],
    })),
  );
  return new Map(members.map(({ id, fixedAddresses: [ip] }) => [id, network.addHost(id, ip)]));
}
