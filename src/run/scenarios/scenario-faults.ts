// The active faults of one scenario, which the controller injects and heals.

import { stepFaultRecords, unaimedFields } from '../../../nemeses/scenario/step-faults.ts';
import { sleep } from '../../base/clock.ts';
import { allEnded } from '../../faults/control/pacing.ts';
import type { FaultController } from '../../faults/controller.ts';
import type { SyncCrash } from '../../faults/vocabulary/churn.ts';
import type { CastRole, StepFault } from '../../faults/vocabulary/scenario.ts';
import type { NodeId } from '../../node/types.ts';
import { disturbsClocks } from '../../runtime/clocks/wrong-clocks.ts';
import { VOTERS_MIN } from '../../system/quorum.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { Cast } from './cast.ts';
import type { Scope } from './scope.ts';

/** Under a burst of load, a node syncs several times in this time. Then its power is cut without a sync. */
const SYNC_WAIT_MS = 300;
/** The next step must follow the crash closely, before the peers have given up on the node. */
const CRASH_POLL_MS = 10;

export interface ScenarioFault extends SyncCrash {
  readonly name: StepFault;
  readonly nodes: readonly NodeId[];
  /** The role by which a step can heal it. */
  readonly on?: CastRole;
  /** Default: all other nodes, except the gateways. */
  readonly peers?: readonly NodeId[] | undefined;
  /** For a fault that slows something down. */
  readonly lengthMs?: number;
  /** It was generated at random, so its scenario does not depend on its effect. */
  readonly mayMiss?: boolean;
  /** It must not wait for a poll of the roles. */
  readonly isUrgent?: boolean;
  /** The event that has just triggered it, and its node. */
  readonly trigger?: { readonly event: string; readonly there: NodeId };
}

export class ScenarioFaults {
  /** When the latest fault that disables a node began, in nanoseconds since the start of the run. */
  disabledAt = 0;
  /** Whether the faults so far have ever left fewer voters than a quorum. */
  hasLostQuorum = false;
  /** A node that its orchestrator started again while a fault was to keep it away. */
  returnedEarly: NodeId | undefined;
  #slowUntil = 0;
  readonly #id: string;
  readonly #live: LiveRun;
  readonly #controller: FaultController;
  readonly #cast: Cast;
  readonly #scope: Scope;
  readonly #active = new Map<string, ScenarioFault>();
  #omission: string | undefined;
  readonly #ids: string[] = [];
  readonly #requiredIds: string[] = [];
  #procedures = 0;
  #hasChangedCluster = false;
  /** The number of the run's exits at the first fault that may prevent a failover. */
  #earlierExits = Number.POSITIVE_INFINITY;

  constructor(id: string, live: LiveRun, controller: FaultController, cast: Cast, scope: Scope) {
    this.#scope = scope;
    this.#id = id;
    this.#live = live;
    this.#controller = controller;
    this.#cast = cast;
  }

  get hasProcedure(): boolean {
    return this.#procedures > 0;
  }

  get isStoppingNode(): boolean {
    return this.#controller.isStoppingNode;
  }

  /** A healed node whose pod cannot start while the remaining faults keep another one from being ready. */
  get blocked(): NodeId | undefined {
    const { roster, cluster } = this.#live;
    if (this.#active.size === 0) return undefined;
    return roster.members.find((node) => cluster.orchestrator?.isBlocked(node));
  }

  /** The members that no fault of the scenario keeps from serving. */
  get available(): readonly NodeId[] {
    const disabled = [...this.#active.values()].flatMap(({ name, nodes }) =>
      stepFaultRecords[name].disables ? nodes : [],
    );
    const { roster, cluster } = this.#live;
    return roster.members.filter(
      (node) => !disabled.includes(node) && !cluster.orchestrator?.isBlocked(node),
    );
  }

  /** The available nodes among those that the scenario applies to. */
  get remaining(): readonly NodeId[] {
    return this.available.filter((node) => this.#scope.nodes.includes(node));
  }

  get remainingVoters(): readonly NodeId[] {
    return this.available.filter((node) => this.#scope.voters.includes(node));
  }

  get active(): readonly ScenarioFault[] {
    return [...this.#active.values()];
  }

  get hasQuorum(): boolean {
    return this.remainingVoters.length >= this.#scope.quorum;
  }

  /**
   * Whether a correct cluster may elect no leader now. That ends with a stall or a one-way cut, unless a
   * node has exited since. A change of members or versions may continue in the background.
   */
  get mayPreventFailover(): boolean {
    if (this.#hasChangedCluster || this.#live.exits.all.length > this.#earlierExits) return true;
    return this.active.some(({ name }) => stepFaultRecords[name].mayPreventFailover);
  }

  /** How long a healed fault may still hold up a sync or a message. */
  get slowMs(): number {
    return Math.max(0, Math.ceil((this.#slowUntil - this.#live.cluster.clock.now()) / 1e6));
  }

  /** A leader that is only slow may rightly keep its role. */
  get onlySlowDown(): boolean {
    return (
      this.#active.size > 0 && this.active.every(({ name }) => stepFaultRecords[name].hasLength)
    );
  }

  /** The available node that claims to lead; of several, the one that was elected last. */
  get leader(): NodeId | null {
    const { leaders, lastElected } = this.#live.reactions.leadership;
    const candidates = this.available.filter((node) => leaders.includes(node));
    return candidates.find((node) => node === lastElected) ?? candidates[0] ?? null;
  }

  /** Like `leader`, but null if its claim is older than another node's. */
  get electedLeader(): NodeId | null {
    return this.leader === this.#live.reactions.leadership.lastElected ? this.leader : null;
  }

  /** A poll lags behind an election, which the previous leader often wins again. */
  get latestLeader(): NodeId | null {
    const { lastElected } = this.#live.reactions.leadership;
    return this.leader ?? this.available.find((node) => node === lastElected) ?? null;
  }

  /** Why one of its faults had nothing to act on; undefined if all had. */
  get miss(): string | undefined {
    if (this.#omission !== undefined) return this.#omission;
    return this.#controller.records.find(
      ({ id, evidence }) => this.#requiredIds.includes(id) && evidence.missed,
    )?.evidence.summary;
  }

  /** Does nothing if the cluster is too small for the fault. A procedure continues in the background. */
  async inject(fault: ScenarioFault): Promise<void> {
    const { cluster, roster, signals, failures, topology } = this.#live;
    const { name, nodes, on, trigger, lengthMs } = fault;
    const {
      nemesis,
      fields,
      withOutside,
      disables,
      awaitsCrash,
      mayPreventFailover = false,
    } = stepFaultRecords[name];
    // Each node crashes at another time, and has its own evidence.
    if (awaitsCrash && nodes.length > 1) {
      await allEnded(nodes.map((node) => this.inject({ ...fault, nodes: [node] })));
      return;
    }
    const others = roster.active.filter((node) => !topology.attachedGateways.includes(node));
    const peers = (fault.peers ?? others).filter((node) => !nodes.includes(node));
    if (nodes.length === 0 || (peers.length === 0 && nemesis.nodesMin !== undefined)) {
      if (
        on !== undefined &&
        (this.#scope.voters.length >= VOTERS_MIN || on === 'gateways' || trigger !== undefined)
      )
        this.#omission ??= `${name} on ${on} leaves no node on the other side`;
      return;
    }
    // The start of the tools must not count as time under the fault.
    const prepare = cluster.clocks?.prepare;
    if (prepare && nemesis.needs(unaimedFields(name)).some(disturbsClocks))
      await allEnded(nodes.map((node) => prepare(node)));
    const id = `${this.#id}.${this.#ids.length + 1}`;
    this.#ids.push(id);
    if (!fault.mayMiss) this.#requiredIds.push(id);
    const at = Math.floor(cluster.clock.now() / 1e6);
    const planned = {
      id,
      kind: nemesis.name,
      at,
      until: at + 1,
      ...(cluster.orchestrator && withOutside && fault.peers === undefined
        ? withOutside(nodes, peers)
        : fields(nodes, peers, lengthMs, fault)),
    };
    if (mayPreventFailover)
      this.#earlierExits = Math.min(this.#earlierExits, this.#live.exits.all.length);
    if (disables) {
      this.disabledAt = cluster.clock.now();
      this.#cast.noteFault(nodes);
    }
    if (nemesis.procedure === undefined) {
      this.#active.set(id, fault);
      this.hasLostQuorum ||= !this.hasQuorum;
      const moment = trigger && { moment: trigger.event };
      await this.#controller.inject(
        { ...planned, ...moment },
        signals.work,
        trigger?.there,
        fault.isUrgent,
      );
      if (awaitsCrash) await this.#awaitCrash(id, nodes[0] as NodeId);
      return;
    }
    this.#procedures++;
    this.#hasChangedCluster ||= mayPreventFailover;
    void this.#controller
      .inject(planned, signals.work)
      .catch((error) => failures.fail(error))
      .finally(() => this.#procedures--);
  }

  async #awaitCrash(id: string, node: NodeId): Promise<void> {
    const { cluster, signals } = this.#live;
    const end = cluster.clock.now() + SYNC_WAIT_MS * 1e6;
    while (!(await this.#isDown(node))) {
      if (cluster.clock.now() >= end || signals.work.aborted) return this.#controller.force(id);
      await sleep(cluster.clock, CRASH_POLL_MS);
    }
  }

  async #isDown(node: NodeId): Promise<boolean> {
    return (await this.#live.cluster.nodeState(node)).status === 'down';
  }

  async heal(matches: (fault: ScenarioFault) => boolean): Promise<void> {
    const ids = [...this.#active].flatMap(([id, fault]) => (matches(fault) ? id : []));
    const lateMs = Math.max(0, ...this.active.filter(matches).map((each) => this.#lateMs(each)));
    const heal = async (id: string): Promise<void> => {
      const { name, nodes, mayMiss = false } = this.#active.get(id) as ScenarioFault;
      // Its node may have been down when it was armed, and may not have synced since its start.
      if (stepFaultRecords[name].awaitsCrash && !(await this.#isDown(nodes[0] as NodeId)))
        await this.#controller.force(id);
      if (this.#live.cluster.orchestrator && !mayMiss) await this.#noteEarlyReturn(name, nodes);
      // A node that is down neither syncs nor sends, however long its round waits.
      await this.#controller.heal(id, mayMiss && !stepFaultRecords[name].disables);
      this.#active.delete(id);
    };
    await allEnded(ids.map(heal));
    if (lateMs > 0)
      this.#slowUntil = Math.max(this.#slowUntil, this.#live.cluster.clock.now() + lateMs * 1e6);
  }

  async #noteEarlyReturn(name: StepFault, nodes: readonly NodeId[]): Promise<void> {
    const { disables, hasPeers, mayReturn } = stepFaultRecords[name];
    if (!disables || hasPeers || mayReturn) return;
    for (const node of nodes)
      if ((await this.#live.cluster.nodeState(node)).isReplaced) this.returnedEarly ??= node;
  }

  /** How long the fault acts after its healing. A node that is down waits for nothing. */
  #lateMs({ name, nodes, lengthMs = 0 }: ScenarioFault): number {
    const down = this.active.flatMap((each) =>
      stepFaultRecords[each.name].stops ? each.nodes : [],
    );
    const isRunning = nodes.some((node) => !down.includes(node));
    return stepFaultRecords[name].hasLength && isRunning ? lengthMs : 0;
  }
}
