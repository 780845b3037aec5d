// Performs `afterOutage` when a group has lost its quorum, and does not come back by itself.
//
//   faults ├─ no quorum ─┤
//                        └ half the recovery limit ┘└ step ┘└ recovery limit ┘

import { OVER, sleep, within } from '../../base/clock.ts';
import { NodeError } from '../../base/errors.ts';
import { hook } from '../../base/hook.ts';
import { START_WITHIN_MS } from '../../base/start-limit.ts';
import type { FaultController } from '../../faults/controller.ts';
import { abilityOf } from '../../faults/vocabulary/ability-of.ts';
import { changesState } from '../../history/writes.ts';
import type { NodeId } from '../../node/types.ts';
import type { NodeExit } from '../../runtime/types.ts';
import type { Group } from '../../system/cluster-map.ts';
import type { OutageStep } from '../../system/lifecycle.ts';
import type { NodeOperation } from '../../system/node-access.ts';
import { warn } from '../judging/warnings.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { RecoveryWatch } from '../recovery/watch.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { describeError, endForHook } from './hook-failure.ts';
import { OutageWatch } from './outage-watch.ts';

/** Well below half of the shortest recovery limit, which is 1 s. */
const TICK_MS = 100;
/** The pause before a failed step or an exited node is tried again. It keeps the logs readable. */
const RETRY_MS = 1_000;

export class Operator {
  readonly #step: OutageStep;
  readonly #run: PreparedRun;
  readonly #live: LiveRun;
  readonly #faults: FaultController;
  readonly #recovery: RecoveryWatch;
  readonly #outage: OutageWatch;
  /** The nodes that have exited during the outage or that the step has stopped, with the time. */
  readonly #down = new Map<NodeId, number>();
  /** The nodes for whose exit `runToExit` waits. */
  readonly #exiting = new Set<NodeId>();
  /** Aborted by the next change of the faults. */
  #calm = new AbortController();
  /** True from the start of the step until the recovery or the next fault. */
  #hasActed = false;

  constructor(
    step: OutageStep,
    run: PreparedRun,
    live: LiveRun,
    faults: FaultController,
    recovery: RecoveryWatch,
  ) {
    const { system } = run.dependencies;
    this.#step = step;
    this.#run = run;
    this.#live = live;
    this.#faults = faults;
    this.#recovery = recovery;
    const responds = (node: NodeId): boolean => live.monitor.last.get(node) != null;
    this.#outage = new OutageWatch({
      group: () => this.#group,
      responds,
      hasRejoined: (node, since) =>
        recovery.recoveredAt > since ||
        (system.reportsRoles || live.nodes === null
          ? responds(node)
          : live.nodes.servesSince(node, 'write', since)),
    });
  }

  start(): void {
    const { cluster, exits, reactions, signals, failures, topology } = this.#live;
    const { system, workload } = this.#run.dependencies;
    this.#faults.onChange((asks) => {
      this.#outage.update(cluster.clock.now(), asks);
      this.#calm.abort(OVER);
      this.#calm = new AbortController();
      this.#hasActed = false;
    });
    reactions.watchWrites((invokedAt, op) => {
      // Such a write may not have needed this group.
      if (system.recovery?.isApplication || topology.hasShards) return;
      if (this.#group !== topology.map.groups[0]) return;
      if (op.f !== 'txn' || changesState(op, workload.operations))
        this.#outage.noteService(invokedAt);
    }, signals.watch);
    const { excuses, causeOf } = exits;
    hook(exits, 'excuses', (exit) => excuses?.(exit) === true || this.#excuses(exit));
    hook(exits, 'isRequested', (node) => this.#exiting.delete(node));
    // A member without a quorum may abort, like one that has left its cluster.
    hook(
      exits,
      'causeOf',
      (node) => causeOf?.(node) ?? (this.#mayExit(node) ? 'membership' : null),
    );
    void this.#watch().catch((error) => {
      if (!signals.work.aborted) failures.fail(error);
    });
  }

  get #group(): Group {
    const { groups } = this.#live.topology.map;
    const own = groups.find(({ nodes }) => nodes.some((node) => this.#step.nodes?.includes(node)));
    return own ?? (groups[0] as Group);
  }

  #mayExit(node: NodeId): boolean {
    const isOpen = this.#outage.lostAt !== null || this.#hasActed;
    const isConcerned = this.#group.nodes.includes(node) || this.#down.has(node);
    return isOpen && isConcerned && this.#recovery.failure === null;
  }

  #excuses({ node }: NodeExit): boolean {
    if (!this.#mayExit(node)) return false;
    this.#down.set(node, this.#live.cluster.clock.now());
    const text = 'members exited during an outage, and were restarted as part of afterOutage';
    if (!this.#hasActed) warn(this.#run, { code: 'operator-step', text });
    return true;
  }

  async #watch(): Promise<void> {
    const { cluster, signals } = this.#live;
    const { clock } = cluster;
    const recovery = this.#recovery;
    while (!signals.work.aborted) {
      const now = clock.now();
      this.#outage.noteService(recovery.recoveredAt);
      this.#outage.update(now);
      if (!recovery.isWaiting) this.#hasActed = false;
      await this.#startNodes(now - RETRY_MS * 1e6);
      const isDue = recovery.waitedMs >= recovery.limitMs / 2 && !this.#hasActed;
      if (isDue && this.#outage.lostAt !== null)
        await recovery.postponeDuring(() => this.#perform());
      await sleep(clock, TICK_MS, signals.work);
    }
  }

  /** Starts the nodes that have been down since this time. */
  async #startNodes(time: number): Promise<void> {
    for (const [node, since] of [...this.#down]) {
      if (since > time || this.#live.signals.work.aborted) continue;
      this.#down.delete(node);
      await this.#faults.retry(node).catch((error) => {
        if (!(error instanceof NodeError)) throw error;
        this.#down.set(node, this.#live.cluster.clock.now());
      });
    }
  }

  async #perform(): Promise<void> {
    const { cluster, monitor, signals, roster } = this.#live;
    const { clock } = cluster;
    const { startWithinMs = START_WITHIN_MS } = this.#run.dependencies.system.recovery ?? {};
    const signal = AbortSignal.any([signals.work, this.#calm.signal]);
    const { nodes } = this.#group;
    const members = this.#step.nodes?.filter((node) => roster.members.includes(node)) ?? nodes;
    const home = (members[0] ?? nodes[0]) as NodeId;
    const access = { ...monitor.accessTo(home), operate: this.#operate.bind(this) };
    const attempt = (limit: AbortSignal): Promise<void> => this.#step.run(access, members, limit);
    const end = clock.now() + this.#recovery.limitMs * 1e6;
    this.#hasActed = true;
    const text = `afterOutage ran, because ${nodes.join(', ')} did not recover from a lost quorum without an operator`;
    warn(this.#run, { code: 'operator-step', text });
    while (!signal.aborted && this.#outage.lostAt !== null) {
      const error = await within(clock, startWithinMs, attempt, signal).then(
        () => null,
        describeError,
      );
      this.#exiting.clear();
      await this.#startNodes(clock.now());
      if (error === null || signal.aborted) return;
      if (clock.now() >= end)
        return endForHook(
          this.#live,
          `afterOutage (${this.#step.place}) did not succeed: ${error}`,
        );
      await sleep(clock, RETRY_MS, signal);
    }
  }

  async #operate({ type, node, changes }: NodeOperation, signal: AbortSignal): Promise<string> {
    const { cluster, exits } = this.#live;
    signal.throwIfAborted();
    await abilityOf(cluster, 'processes').terminate(node);
    this.#down.set(node, cluster.clock.now());
    signal.throwIfAborted();
    if (type === 'stop') return '';
    const before = exits.all.length;
    if (type === 'runToExit') this.#exiting.add(node);
    cluster.launches?.setLaunch(node, { override: changes });
    await this.#faults
      .retry(node)
      .finally(() => cluster.launches?.setLaunch(node, { override: undefined }));
    while (type === 'runToExit') {
      const exit = exits.all.slice(before).find((each) => each.node === node);
      if (exit !== undefined) return (exit.lastLines ?? []).join('\n');
      await sleep(cluster.clock, TICK_MS, signal);
      signal.throwIfAborted();
    }
    return '';
  }
}
