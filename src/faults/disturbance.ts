// Brings a cluster to what the faults that are on ask for. Faults overlap: a node is down while any
// of them holds it down, and comes back only when the last one is healed. Because the cluster is
// always brought to the state that they call for together, healing is idempotent and nothing can be
// left behind.

import { messageOf, NodeError } from '../base/errors.ts';
import type { NodeId } from '../node/types.ts';
import type { ClockState } from '../runtime/abilities/clocks.ts';
import type { DiskDamage } from '../runtime/abilities/disks.ts';
import type { LinkState } from '../runtime/abilities/links.ts';
import type { Processes } from '../runtime/abilities/processes.ts';
import type { Cluster, NodeExit } from '../runtime/types.ts';
import type { NodeStop } from './fault-record.ts';
import { NodeHealth } from './node-health.ts';
import type { OwnFaults } from './own-faults.ts';
import { Roster } from './roster.ts';
import { Throttles } from './throttles.ts';
import type { Places } from './turns.ts';
import { abilityOf } from './vocabulary/ability-of.ts';
import type { Asks, NodeAsk } from './vocabulary/asks.ts';
import {
  checksRestart,
  clockOf,
  crashOf,
  delaysOf,
  diskOf,
  linksOf,
  mayReturn,
  outsideCutsOf,
  type PowerAsk,
  powerLossesOf,
  RIGHT_CLOCK,
  runsOutOfMemory,
  statusOf,
  traceRuleOf,
  type WantedStatus,
} from './wanted.ts';

/**
 * Brings a cluster to the state that all asks together call for, changing only what differs from
 * the state before.
 */
export class Disturbance {
  /** For nodes whose failure to start is the outcome of a procedure, and not a harness error. */
  readonly onFailedStart = new Map<NodeId, (reason: string) => void>();
  /** Called after each graceful stop of a server. */
  onStop: ((stop: NodeStop) => void) | null = null;
  readonly #cluster: Cluster;
  readonly #roster: Roster;
  readonly #own: OwnFaults;
  readonly #throttles: Throttles;
  readonly #status = new Map<NodeId, WantedStatus>();
  readonly #clocks = new Map<NodeId, { readonly state: ClockState; readonly since: number }>();
  #links = '[]';
  #outside = '[]';
  readonly #disks = new Map<NodeId, string>();
  readonly #delays = new Map<NodeId, string>();
  readonly #health = new Map<NodeId, NodeHealth>();
  /** The power losses that were already injected. */
  readonly #cut = new WeakSet<PowerAsk>();
  readonly #seen = new WeakSet<NodeAsk>();
  /** Settings whose last change failed, and may have been applied in part. */
  readonly #uncertain = new Set<string>();
  /** For each node whose last change of status failed, the status that it was to get. */
  readonly #attempted = new Map<NodeId, WantedStatus>();

  constructor(cluster: Cluster, own: OwnFaults, roster: Roster = new Roster(cluster.nodes)) {
    this.#roster = roster;
    for (const node of cluster.nodes)
      if (!roster.active.includes(node)) this.#status.set(node, 'down');
    this.#cluster = cluster;
    this.#own = own;
    this.#throttles = new Throttles(cluster);
  }

  get #processes(): Processes {
    return abilityOf(this.#cluster, 'processes');
  }

  get #hasServers(): boolean {
    return this.#cluster.servers !== undefined;
  }

  #healthOf(node: NodeId): NodeHealth {
    const health = this.#health.get(node) ?? new NodeHealth(this.#hasServers);
    this.#health.set(node, health);
    return health;
  }

  /** The nodes that must start on whatever a fault left of their data. */
  mustRestart(): readonly NodeId[] {
    return this.#cluster.nodes.filter(
      (node) => this.#healthOf(node).mustRestart && this.#roster.active.includes(node),
    );
  }

  /** The nodes that should be executing now. */
  running(): readonly NodeId[] {
    return this.#roster.active.filter(
      (node) => this.#statusBefore(node) === 'running' && !this.#healthOf(node).isCrashed,
    );
  }

  /**
   * The nodes that a fault can still do something to: all but those that will not start any more.
   */
  worthHitting(): readonly NodeId[] {
    const nodes = this.#roster.active.filter((node) => !this.#healthOf(node).isBeyondRepair);
    return nodes.length > 0 ? nodes : this.#roster.active;
  }

  /** Whether none of these nodes will start any more, so that nothing else can be done to them. */
  areGone(nodes: readonly NodeId[]): boolean {
    return nodes.length > 0 && nodes.every((node) => this.#healthOf(node).isBeyondRepair);
  }

  /** The nodes whose disks are as they should be, but for what was not synced. */
  undamaged(): readonly NodeId[] {
    return this.#cluster.nodes.filter((node) => !this.#healthOf(node).isDamaged);
  }

  /**
   * How far off all active faults together should have put a node's clock at a time since they
   * changed; milliseconds.
   */
  skewOf(node: NodeId, time: number): { readonly offsetMs: number; readonly driftedMs: number } {
    const set = this.#clocks.get(node);
    if (set === undefined) return { offsetMs: 0, driftedMs: 0 };
    const elapsedMs = Math.max(0, time - set.since) / 1e6;
    return {
      offsetMs: set.state.offsetMs,
      driftedMs: elapsedMs * (set.state.ratePpm / RIGHT_CLOCK.ratePpm - 1),
    };
  }

  #statusBefore(node: NodeId): WantedStatus {
    return this.#status.get(node) ?? 'running';
  }

  /**
   * Links first, so that a node comes back into the network it should find; then clocks and disks;
   * then nodes, and last what the system's own definition does to those. Leaves alone what is not
   * in these places.
   */
  async apply(asks: readonly Asks[], places: Places = null): Promise<void> {
    const { nodes } = this.#cluster;
    const hit = nodes.filter((node) => places?.has(`node ${node}`) !== false);
    const skewed = nodes.filter((node) => places?.has(`clock ${node}`) !== false);
    this.#cluster.holds?.setHolds(asks.flatMap(({ holds = [] }) => holds));
    if (places?.has('links') !== false) {
      await this.#applyLinks(linksOf(asks));
      if (this.#cluster.orchestrator !== undefined) await this.#applyOutside(asks);
    }
    let changes = skewed.map((node) => this.#applyClock(node, asks));
    if (this.#cluster.functions !== undefined) {
      const traced = nodes.filter((node) => places?.has(`functions ${node}`) !== false);
      changes.push(...traced.map((node) => this.#applyDelays(node, asks)));
    }
    try {
      await Promise.all(changes);
      for (const node of hit) await this.#applyDisk(node, asks);
      changes = hit.map((node) =>
        this.#throttles.around(node, asks, () => this.#applyStatus(node, asks)),
      );
      await Promise.all(changes);
    } catch (error) {
      // A change that is still in progress could otherwise take effect after it was undone.
      await Promise.allSettled(changes);
      throw error;
    }
    await this.#own.apply(
      asks.flatMap(({ own = [] }) => own),
      hit,
    );
  }

  /** Whether a setting must be written: it differs, or a failed change must be reverted, once. */
  #beginChange(setting: string, differs: boolean): boolean {
    if (!differs) return this.#uncertain.delete(setting);
    this.#uncertain.add(setting);
    return true;
  }

  async #applyLinks(links: readonly LinkState[]): Promise<void> {
    const text = JSON.stringify(links);
    if (!this.#beginChange('links', text !== this.#links)) return;
    await abilityOf(this.#cluster, 'links').setLinks(links);
    this.#uncertain.delete('links');
    this.#links = text;
  }

  async #applyOutside(asks: readonly Asks[]): Promise<void> {
    const cuts = outsideCutsOf(asks);
    const text = JSON.stringify(cuts);
    if (!this.#beginChange('outside', text !== this.#outside)) return;
    await abilityOf(this.#cluster, 'orchestrator').setCuts(cuts);
    this.#uncertain.delete('outside');
    this.#outside = text;
  }

  async #applyClock(node: NodeId, asks: readonly Asks[]): Promise<void> {
    const state = clockOf(node, asks);
    const before = this.#clocks.get(node)?.state ?? RIGHT_CLOCK;
    const differs = state.offsetMs !== before.offsetMs || state.ratePpm !== before.ratePpm;
    if (!this.#beginChange(`clock ${node}`, differs)) return;
    // It counts from when it is asked for, however long the node takes to be told.
    const since = this.#cluster.clock.now();
    await abilityOf(this.#cluster, 'clocks').setClock(node, state);
    this.#uncertain.delete(`clock ${node}`);
    this.#clocks.set(node, { state, since });
  }

  async #applyDelays(node: NodeId, asks: readonly Asks[]): Promise<void> {
    const delays = delaysOf(node, asks);
    // Compared before they are joined, so that a second, equal fault sets the breakpoints again.
    const text = JSON.stringify(delays);
    if (!this.#beginChange(`functions ${node}`, text !== (this.#delays.get(node) ?? '[]'))) return;
    await abilityOf(this.#cluster, 'functions').setTrace(node, traceRuleOf(delays));
    this.#uncertain.delete(`functions ${node}`);
    this.#delays.set(node, text);
  }

  async #applyDisk(node: NodeId, asks: readonly Asks[]): Promise<void> {
    const state = diskOf(node, asks);
    const text = JSON.stringify(state);
    if (!this.#beginChange(`disk ${node}`, text !== (this.#disks.get(node) ?? '{}'))) return;
    // Recorded first: a server may exit on an I/O error before `setDisk` resolves.
    this.#healthOf(node).noteDisk(state, this.#cluster.clock.now());
    await abilityOf(this.#cluster, 'disks').setDisk(node, state);
    this.#uncertain.delete(`disk ${node}`);
    this.#disks.set(node, text);
  }

  /** Damages what a node has synced. */
  async damage(node: NodeId, damage: DiskDamage): Promise<void> {
    const done = await abilityOf(this.#cluster, 'disks').damageDisk(node, damage);
    if (typeof done === 'string') this.#healthOf(node).isDamaged = true;
  }

  async relocate(node: NodeId): Promise<void> {
    await abilityOf(this.#cluster, 'servers').relocate?.(node);
  }

  async #cutPower(ask: PowerAsk): Promise<void> {
    const { node, power } = ask;
    this.#cut.add(ask);
    this.#healthOf(node).restartCheck = 'always';
    // Set first, so that healing restarts the node even if the call fails halfway.
    this.#status.set(node, 'down');
    this.#healthOf(node).isDoomed = false;
    // A node program buffers unsynced writes in its process, so a kill loses them.
    const isProgram = this.#cluster.disks === undefined && !this.#hasServers;
    if (isProgram) await this.#processes.kill(node);
    else await abilityOf(this.#cluster, 'disks').cutPower?.(node, power, ask.isSilent);
  }

  async #applyStatus(node: NodeId, asks: readonly Asks[]): Promise<void> {
    if (this.#attempted.has(node)) await this.#settleFailedChange(node);
    for (const ask of powerLossesOf(node, asks)) {
      if (!this.#cut.has(ask)) await this.#cutPower(ask);
    }
    const before = this.#statusBefore(node);
    const after = this.#roster.active.includes(node) ? statusOf(node, asks) : 'down';
    const isRenewed = this.#cluster.orchestrator && (await this.#hasNewAskAfterReturn(node, asks));
    if (before === after && !isRenewed) return;
    this.#attempted.set(node, after);
    if (after === 'down' || after === 'stopped') {
      if (checksRestart(node, asks)) this.#healthOf(node).restartCheck ??= 'if-crashed';
      if (runsOutOfMemory(node, asks))
        await abilityOf(this.#cluster, 'pressure').exhaustMemory(node);
      else if (mayReturn(node, asks))
        await abilityOf(this.#cluster, 'orchestrator')[after === 'down' ? 'crash' : 'replace'](
          node,
        );
      else if (after === 'down') await this.#processes.kill(node);
      else {
        const shutdown = await this.#processes.terminate(node);
        if (shutdown) this.onStop?.({ node, ...shutdown });
      }
      this.#healthOf(node).isDoomed = false;
    } else {
      const isReprieved = after === 'running' && this.#healthOf(node).isDoomed;
      if (before === 'down' || before === 'stopped' || isReprieved) await this.#restart(node);
      if (after === 'paused') await this.#processes.pause(node);
      else if (before === 'paused') await this.#processes.resume(node);
      if (after === 'doomed' && !this.#healthOf(node).isDoomed) {
        const { unsynced, sync = 1 } = crashOf(node, asks);
        await abilityOf(this.#cluster, 'disks').killAtSync?.(node, unsynced, sync - 1);
        this.#healthOf(node).noteDoom();
      }
    }
    this.#attempted.delete(node);
    this.#status.set(node, after);
  }

  /** A further fault must end a node again that its orchestrator has restarted during the first. */
  async #hasNewAskAfterReturn(node: NodeId, asks: readonly Asks[]): Promise<boolean> {
    const fresh = asks
      .flatMap(({ nodes = [] }) => nodes)
      .filter((ask) => ask.node === node && !this.#seen.has(ask));
    for (const ask of fresh) this.#seen.add(ask);
    if (fresh.length === 0 || this.#statusBefore(node) === 'running') return false;
    return (await this.#cluster.nodeState(node)).isReplaced === true;
  }

  /** Brings a node and its recorded status into agreement after a change failed halfway. */
  async #settleFailedChange(node: NodeId): Promise<void> {
    const attempted = this.#attempted.get(node);
    const isDown = (await this.#cluster.nodeState(node)).status === 'down';
    this.#attempted.delete(node);
    if (attempted === 'down' || attempted === 'stopped') {
      if (isDown) this.#status.set(node, attempted);
    } else if (attempted === 'doomed') {
      this.#healthOf(node).noteDoom();
      this.#status.set(node, 'doomed');
    } else if (attempted === 'paused' && !isDown) {
      // A node is reported as running even if only one of its processes is.
      await this.#processes.resume(node);
      this.#status.set(node, 'running');
    }
  }

  async #restart(node: NodeId): Promise<void> {
    this.#healthOf(node).noteRestart();
    try {
      await this.#processes.restart(node);
      this.#healthOf(node).isCrashed = false;
    } catch (error) {
      // A damaged node may refuse to start. Other exits are left to the restart check.
      if (!this.mayCrash(node) && !(await this.#exitedAtStart(node, error))) {
        const report = this.onFailedStart.get(node);
        if (report === undefined) throw error;
        report(messageOf(error));
      }
      this.#healthOf(node).noteFailedStart();
    }
  }

  async #exitedAtStart(node: NodeId, error: unknown): Promise<boolean> {
    if (!(error instanceof NodeError) || this.#healthOf(node).restartCheck === null) return false;
    return (await this.#cluster.nodeState(node)).status === 'down';
  }

  /** To be told of every crash that no fault of ours was meant to bring about. */
  noteCrash(node: NodeId): void {
    this.#healthOf(node).noteCrash();
  }

  /** As `revive`, even if the node seemed beyond repair. */
  retry(node: NodeId): Promise<void> {
    this.#healthOf(node).isBeyondRepair = false;
    return this.revive(node);
  }

  /**
   * Whether a crash of this node is what a fault of its disk calls for, and no fault of the node's.
   */
  mayCrash(node: NodeId, exit?: NodeExit): boolean {
    return this.#healthOf(node).mayCrash(this.#cluster.clock.now(), exit);
  }

  hasDiskError(node: NodeId): boolean {
    return this.#healthOf(node).hasDiskError(this.#cluster.clock.now());
  }

  /** What a supervisor does after a crash: starts the node again, where no fault keeps it down. */
  async revive(node: NodeId): Promise<void> {
    const wanted = this.#statusBefore(node);
    if (
      wanted === 'down' ||
      wanted === 'stopped' ||
      this.#healthOf(node).isDoomed ||
      this.#healthOf(node).isBeyondRepair
    )
      return;
    if ((await this.#cluster.nodeState(node)).status !== 'down') return;
    await this.#restart(node);
    if (wanted === 'paused') await this.#processes.pause(node);
  }
}
