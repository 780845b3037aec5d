// A cluster in virtual time. It goes on by itself from `start()` to `stop()`; as long as the
// harness awaits nothing but promises of this cluster meanwhile, what happens depends on the seed
// and the spec alone.

import type { Clock } from '../../base/clock.ts';
import { assert, messageOf, NodeError } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import { createRandom } from '../../base/random.ts';
import { START_WITHIN_HINT } from '../../base/start-limit.ts';
import type { NodeId } from '../../node/types.ts';
import type { Clocks } from '../abilities/clocks.ts';
import type { Holds } from '../abilities/holds.ts';
import type { Launches } from '../abilities/launches.ts';
import type { Links } from '../abilities/links.ts';
import type { Messages } from '../abilities/messages.ts';
import type { Observation } from '../abilities/observation.ts';
import type { Processes } from '../abilities/processes.ts';
import { damageLimit } from '../deployment/damage-limit.ts';
import { initialNodes, LaunchTable } from '../deployment/launch-table.ts';
import { ClientLinks } from '../links/client-links.ts';
import { NodeEvents } from '../observation/node-events.ts';
import type { Cluster, ClusterSpec, NodeExit, NodeState } from '../types.ts';
import { createSimClocks } from './abilities/clocks.ts';
import { createSimDisks, type SimDisks } from './abilities/disks.ts';
import { createSimLinks } from './abilities/links.ts';
import { createSimMessages } from './abilities/messages.ts';
import { createSimObservation } from './abilities/observation.ts';
import { createSimProcesses } from './abilities/processes.ts';
import { DamageAtlas } from './atlas.ts';
import { SimHolds } from './hold/holds.ts';
import { holdHostGuard } from './host-guard.ts';
import { HostedWatchdog } from './hosted-watchdog.ts';
import { SimNetwork } from './network.ts';
import { stuckError } from './os/incidents.ts';
import { Notices } from './os/notices.ts';
import { DEFAULT_SIM_PROFILE } from './profile.ts';
import { createVirtualClock, Scheduler, scheduleForHarness } from './scheduler.ts';
import type { CreateLife } from './sim-life.ts';
import { SimLogs } from './sim-log.ts';
import { SimNode } from './sim-node.ts';
import type { SimOptions } from './sim-options.ts';
import type { World } from './world.ts';

/** How long nodes may take to start, in virtual milliseconds. */
const START_TIMEOUT_MS = 30_000;

/**
 * Figures of a simulation. Those but `outsideCalls` are equal in every simulation of one seed and
 * spec.
 */
export interface SimStatistics {
  readonly virtualNs: number;
  readonly events: number;
  readonly messages: number;
  /**
   * Equal fingerprints mean that the same kinds of events happened at the same times, in the same
   * order.
   */
  readonly fingerprint: number;
  /**
   * Calls of the harness that the simulation did not wake it for; anything but 0 endangers exact
   * replay.
   */
  readonly outsideCalls: number;
}

export class SimCluster implements Cluster {
  readonly nodes: readonly NodeId[];
  readonly clock: Clock;
  readonly facts: JsonObject;
  readonly processes: Processes;
  readonly links: Links;
  readonly holds: Holds;
  readonly clocks: Required<Omit<Clocks, 'refusal' | 'prepare'>>;
  readonly disks: SimDisks;
  readonly launches: Launches;
  readonly messages: Messages;
  readonly observation: Observation;
  readonly #spec: ClusterSpec;
  protected readonly world: World;
  readonly #nodes: ReadonlyMap<NodeId, SimNode>;
  readonly #logs: SimLogs | null;
  readonly #exits: Notices<NodeExit>;
  protected readonly failures: Notices<Error>;
  #releaseGuard: (() => void) | null = null;
  #isHalted = false;

  constructor(spec: ClusterSpec, createLife: CreateLife, options: SimOptions) {
    const profile = options.profile ?? DEFAULT_SIM_PROFILE;
    const random = (options.random ?? createRandom(spec.seed)).fork('sim');
    const scheduler = new Scheduler((error) => this.failures.sendNow(error));
    if (spec.implementation.kind === 'program')
      scheduler.slices = new HostedWatchdog(scheduler, (error) => this.#halt(error));
    this.#exits = new Notices(scheduler);
    this.failures = new Notices(scheduler);
    for (const { at, act } of options.appointments ?? []) scheduleForHarness(scheduler, at, act);
    this.#spec = spec;
    this.nodes = spec.nodes;
    this.clock = createVirtualClock(scheduler);
    this.facts = { node: process.version, profile: profile as unknown as JsonObject };
    this.#logs = options.keepLogs === true ? new SimLogs(spec.directory, spec.secrets) : null;
    this.world = createWorld(scheduler, spec, options, this.#logs);
    const network = new SimNetwork(this.world, random.fork('network'));
    const disturbed = spec.needs?.includes('disturb-clients') === true;
    const clients = disturbed ? new ClientLinks(this.clock, random.fork('clients')) : null;
    const { replicas, minority } = damageLimit(spec);
    const { damagedNodesMax } = profile.disk;
    const damagedMax = damagedNodesMax === 'minority' ? minority : damagedNodesMax;
    const atlas = new DamageAtlas(replicas, damagedMax, random.fork('atlas'));
    const spareDisks = spec.nodes.filter((node) => atlas.mayDamage(node));
    const launches = new LaunchTable(spec, (id) => this.nodeState(id));
    this.launches = launches.ability;
    const parts = {
      launches,
      world: this.world,
      spec,
      createLife,
      random,
      atlas,
      routeFrom: (node: NodeId) => network.routeFrom(node),
      exited: (exit: NodeExit) => this.#exited(exit),
      stuck: (node: NodeId, reason: string) => this.#halt(stuckError(node, reason)),
    };
    const nodes = spec.nodes.map((id) => new SimNode(id, parts));
    this.#nodes = new Map(nodes.map((node) => [node.id, node]));
    network.attach(nodes);

    const nodeOf = (id: NodeId): SimNode => this.node(id);
    const wiring = { nodeOf, scheduler, network, clients };
    this.processes = createSimProcesses(nodeOf);
    this.links = createSimLinks(wiring);
    this.holds = new SimHolds(this.world, spec.nodes, random).ability;
    this.clocks = createSimClocks(nodeOf, scheduler);
    this.disks = createSimDisks(nodeOf, spareDisks);
    this.messages = createSimMessages(wiring, this.clock);
    this.observation = createSimObservation(nodeOf, this.world);
  }

  /** Boots the initial nodes; resolves once their programs have started. */
  async start(): Promise<void> {
    this.#releaseGuard = holdHostGuard();
    const { scheduler } = this.world;
    scheduler.run();
    const { startWithinMs = START_TIMEOUT_MS } = this.#spec;
    let cancelTimeout = (): void => undefined;
    const timeout = new Promise<never>((_, reject) => {
      const timer = scheduleForHarness(scheduler, startWithinMs * 1e6, () =>
        reject(
          new NodeError({
            message: `nodes did not start within ${startWithinMs} ms`,
            hint: START_WITHIN_HINT,
          }),
        ),
      );
      cancelTimeout = () => timer.cancel();
    });
    const started = initialNodes(this.#spec).map((id) => this.#nodes.get(id)?.start());
    await Promise.race([timeout, Promise.all(started)]);
    cancelTimeout();
  }

  get statistics(): SimStatistics {
    const { scheduler, messages } = this.world;
    return {
      virtualNs: scheduler.now,
      events: scheduler.events,
      messages,
      fingerprint: scheduler.fingerprint,
      outsideCalls: scheduler.outsideCalls,
    };
  }

  /** The log of a node so far; empty where logs are not kept. */
  log(node: NodeId): string {
    return this.#logs?.text(node) ?? '';
  }

  protected node(id: NodeId): SimNode {
    this.world.scheduler.noteCall();
    const node = this.#nodes.get(id);
    assert(node !== undefined, `${id} is a node of this cluster`);
    return node;
  }

  async nodeState(id: NodeId): Promise<NodeState> {
    return this.node(id).state();
  }

  onNodeExit(callback: (exit: NodeExit) => void): void {
    this.#exits.listen(callback);
  }

  onFailure(callback: (error: Error) => void): void {
    this.failures.listen(callback);
  }

  /** Stops all nodes, because the others usually run the same loop or take part in the flood. */
  #halt(error: Error): void {
    if (this.#isHalted) return;
    this.#isHalted = true;
    this.failures.send(error);
    for (const node of this.#nodes.values()) node.halt();
  }

  #exited(exit: NodeExit): void {
    scheduleForHarness(this.world.scheduler, 0, () => this.#exits.sendNow(exit));
  }

  async stop(): Promise<readonly string[]> {
    if (this.#releaseGuard === null) return [];
    for (const node of this.#nodes.values()) node.kill('the simulation is over');
    this.world.scheduler.stop();
    this.#releaseGuard();
    this.#releaseGuard = null;
    if (this.#logs === null) return [];
    try {
      await this.#logs.close();
      return [];
    } catch (error) {
      return [`node logs could not be written: ${messageOf(error)}`];
    }
  }
}

export function createWorld(
  scheduler: Scheduler,
  { onMessage, onAssertion, onOutput, inspect, implementation }: ClusterSpec,
  { profile = DEFAULT_SIM_PROFILE, fates = [], measures = true }: SimOptions,
  logs: SimLogs | null,
): World {
  const repeats = implementation.kind === 'program' && implementation.lateRequests === true;
  const world: World = {
    scheduler,
    profile: repeats ? profile : { ...profile, client: { ...profile.client, latePpm: 0 } },
    fates: new Map(fates.map((fate) => [fate.id, fate])),
    onMessage: onMessage ?? null,
    inspect: inspect ?? null,
    onAssertion,
    onOutput,
    writeLog:
      logs === null ? null : (node, event, fields) => logs.add(scheduler.now, node, event, fields),
    measures,
    lateRequests: repeats,
    forwardsRequests: implementation.kind === 'speaker',
    events: new NodeEvents((callback) => scheduleForHarness(scheduler, 0, callback)),
    messages: 0,
    holds: undefined,
  };
  return world;
}
