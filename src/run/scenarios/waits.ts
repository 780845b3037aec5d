// Waits for the reactions of a cluster during a scenario.

import { findWorkload } from '../../../workloads/index.ts';
import { nextPoll, OVER, sleep, within } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import { hook } from '../../base/hook.ts';
import type { Op } from '../../history/types.ts';
import { changesState } from '../../history/writes.ts';
import type { NodeId } from '../../node/types.ts';
import { appliesTo } from '../../system/maintenance.ts';
import { failedMaintenance } from '../../verdict/untested/scenarios.ts';
import { warn } from '../judging/warnings.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { awaitRejoin } from '../topology/rejoin.ts';
import { HeldTime } from './race/held-time.ts';
import type { ScenarioFaults } from './scenario-faults.ts';
import type { Scope } from './scope.ts';
import type { SnapshotWatch } from './snapshot-watch.ts';

/** Short compared with an election, so that a step follows its condition closely. */
const TICK_MS = 20;
/**
 * A node that is away gets this far behind, unless that takes longer than the limit. It misses two
 * snapshots, because the first may cover only entries that it already has.
 */
const LAG = { writes: 60, snapshots: 2, limitMs: 15_000 };
/** A generous bound, so that a maintenance command that hangs does not stall its scenario. */
export const MAINTENANCE_MS = 10_000;
/** A generous bound on a procedure in progress, besides a recovery for each node that it restarts. */
const PROCEDURE_MS = 60_000;
/** A single write can succeed between two elections, so a recovery needs a short series. */
const RECOVERY_WRITES = 10;

/** At a gate's default load, that is some 40 operations, so several are in progress at the crash. */
const BURST = { speed: 10, lengthMs: 100 };
/** Enough for a request to arrive, and short enough for a client to send ten in an election timeout. */
const IMPATIENT_MS = 100;

export class Waits {
  /** It does not count toward any limit. */
  readonly held: HeldTime;
  /** While this is true, each wait ends at once. */
  isFutile: () => boolean = () => false;
  readonly #run: PreparedRun;
  readonly #live: LiveRun;
  readonly #faults: ScenarioFaults;
  readonly #scope: Scope;
  /** Set from an impatient wait until `resumeLoad`. */
  #usualTimeoutMs: number | undefined;

  constructor(run: PreparedRun, live: LiveRun, faults: ScenarioFaults, scope: Scope) {
    this.held = new HeldTime(live.cluster.clock);
    this.#scope = scope;
    this.#run = run;
    this.#live = live;
    this.#faults = faults;
  }

  /** Resolves to whether the condition held in time. */
  async until(holds: () => boolean, limitMs: number, signal: AbortSignal): Promise<boolean> {
    const { clock } = this.#live.cluster;
    const end = this.held.freeNs + limitMs * 1e6;
    while (!holds() && !signal.aborted && !this.isFutile() && this.held.freeNs < end)
      await nextPoll(clock, TICK_MS, signal);
    return holds();
  }

  /** Waits for new writes on available nodes. With `needsLeader`, one of those nodes must lead. */
  async writes(
    count: number,
    limitMs: number,
    signal: AbortSignal,
    needsLeader = false,
  ): Promise<boolean> {
    const { operations } = this.#run.dependencies.workload;
    const faults = this.#faults;
    const end = new AbortController();
    let seen = 0;
    this.#live.reactions.watchWrites((_, op) => {
      if (op.f === 'txn' && !changesState(op, operations)) return;
      if (!this.#scope.includes(op)) return;
      if (op.node === undefined || faults.available.includes(op.node)) seen++;
      // The regular poll may be half a second away.
      if (needsLeader && seen === count)
        this.#live.monitor.poll().catch((error) => this.#live.failures.fail(error));
    }, end.signal);
    const holds = (): boolean => seen >= count && !(needsLeader && faults.leader === null);
    return this.until(holds, limitMs, signal).finally(() => end.abort(OVER));
  }

  /** A delayed or interrupted client could lose its lease, and a custom workload may have one. */
  get #mayChangeLoad(): boolean {
    const { workload } = this.#run.dependencies;
    // A custom workload may have the name of a bundled one.
    const isCustom = findWorkload(workload.name) !== workload;
    return !isCustom && !Object.values(workload.operations).some(({ lock }) => lock);
  }

  /** A client waits for each reply, so only an impatient one sends many writes that cannot commit. */
  async time(lengthMs: number, signal: AbortSignal, isImpatient = false): Promise<void> {
    const { clients, cluster } = this.#live;
    if (isImpatient && this.#mayChangeLoad) {
      this.#usualTimeoutMs ??= clients.timeoutMs;
      clients.timeoutMs = Math.min(clients.timeoutMs, IMPATIENT_MS);
    }
    await sleep(cluster.clock, lengthMs, signal);
  }

  /**
   * Runs one operation at a time until a write succeeds, and then none until `resumeLoad`. False if
   * none succeeded.
   */
  async lastWrite(limitMs: number, signal: AbortSignal): Promise<boolean> {
    const { workload } = this.#run.dependencies;
    const { clients, reactions, topology } = this.#live;
    const { operations } = workload;
    // A dequeue also changes the state, but stores no value.
    const stores = (op: Pick<Op, 'f' | 'value'>): boolean =>
      changesState(op, operations) && operations[op.f]?.takes !== null;
    if (!this.#mayChangeLoad) return true;
    if (topology.mayServeOnlyOthers || !Object.keys(operations).some((f) => stores({ f })))
      return true;
    const end = new AbortController();
    let last: Op | undefined;
    reactions.watchWrites((_, op) => {
      if (stores(op) && this.#scope.includes(op)) last = op;
    }, end.signal);
    hook(clients, 'hold', (open) => last !== undefined || open > 0);
    // The operations in progress must end first.
    await this.until(() => last !== undefined, clients.timeoutMs + limitMs, signal).finally(() =>
      end.abort(OVER),
    );
    if (last !== undefined && operations.write?.key && operations.read?.key)
      this.#readBeforeOverwriting(last);
    return last !== undefined;
  }

  /** The next write of a register would hide the loss of this one, so clients read its key first. */
  #readBeforeOverwriting({ key }: Op): void {
    const { clients, recording } = this.#live;
    const { recorder } = recording;
    let next = recorder.history.length;
    hook(clients, 'replace', (op) => {
      for (const { type, f, key: read } of recorder.history.slice(next)) {
        next++;
        if (type === 'ok' && f === 'read' && read === key) clients.replace = undefined;
      }
      const { value: _, ...rest } = op;
      return clients.replace && op.f === 'write' && op.key === key ? { ...rest, f: 'read' } : op;
    });
  }

  /** No operation begins during this time. */
  async idle(lengthMs: number, signal: AbortSignal): Promise<void> {
    const { clients, cluster } = this.#live;
    if (this.#mayChangeLoad) hook(clients, 'hold', () => true);
    await sleep(cluster.clock, lengthMs, signal);
    this.resumeLoad();
  }

  resumeLoad(): void {
    const { clients } = this.#live;
    clients.hold = undefined;
    clients.speed = 1;
    if (this.#usualTimeoutMs === undefined) return;
    clients.timeoutMs = this.#usualTimeoutMs;
    clients.renewal.recallAll();
    this.#usualTimeoutMs = undefined;
  }

  /** Raises the rate until `resumeLoad`. False for an application's actions, which keep theirs. */
  hurry(): boolean {
    const { clients } = this.#live;
    if (clients.hold !== undefined || this.#run.work.probes !== undefined) return false;
    clients.speed = BURST.speed;
    return true;
  }

  /** Like `hurry`, and waits until several operations are in progress. */
  async burst(signal: AbortSignal): Promise<void> {
    if (this.hurry()) await sleep(this.#live.cluster.clock, BURST.lengthMs, signal);
  }

  /** Waits until an available node has won the latest election. It polls far more often than the monitor. */
  election(
    limitMs: number,
    signal: AbortSignal,
    isOver = (): boolean => this.#faults.electedLeader !== null,
  ): Promise<boolean> {
    const { monitor, failures } = this.#live;
    const holds = (): boolean => {
      if (isOver()) return true;
      monitor.poll().catch((error) => failures.fail(error));
      return false;
    };
    return this.until(holds, limitMs, signal);
  }

  /** Waits for new reads on available nodes. In a workload without reads, any operation counts. */
  reads(count: number, limitMs: number, signal: AbortSignal): Promise<boolean> {
    const { operations } = this.#run.dependencies.workload;
    const { recorder } = this.#live.recording;
    const isRead = (op: Op): boolean =>
      op.process !== 'nemesis' && (op.f === 'txn' || !changesState(op, operations));
    let hasReads = false;
    for (const op of recorder.history) hasReads ||= isRead(op);
    const invoked = new Set<Op['process']>();
    let [next, seen] = [recorder.history.length, 0];
    const holds = (): boolean => {
      for (const op of recorder.history.slice(next)) {
        next++;
        if (op.type === 'invoke') invoked.add(op.process);
        if (op.type !== 'ok' || !invoked.has(op.process) || (hasReads && !isRead(op))) continue;
        if (op.node === undefined || this.#faults.available.includes(op.node)) seen++;
      }
      return seen >= count;
    };
    return this.until(holds, limitMs, signal);
  }

  /** Waits for a write, and until these nodes answer new requests as healthy nodes do. */
  async answers(nodes: readonly NodeId[], limitMs: number, signal: AbortSignal): Promise<void> {
    const { recording, monitor, clients, nodes: baseline } = this.#live;
    const silent = new Set(nodes.filter((node) => baseline && clients.threadsOn(node).length > 0));
    const invoked = new Set<Op['process']>();
    let next = recording.recorder.history.length;
    const holds = (): boolean => {
      for (const op of recording.recorder.history.slice(next)) {
        const { type, process, node, error } = op;
        next++;
        if (type === 'invoke') invoked.add(process);
        if (node === undefined || !invoked.has(process)) continue;
        if (type === 'ok' || (error && baseline?.isHealthyError(node, op))) silent.delete(node);
      }
      return silent.size === 0 && nodes.every((node) => monitor.last.get(node) !== null);
    };
    await Promise.all([this.until(holds, limitMs, signal), this.writes(1, limitMs, signal)]);
  }

  /** Lets the nodes that are away miss many writes, and the others perform their maintenance. */
  async lag(signal: AbortSignal): Promise<void> {
    await this.writes(LAG.writes, LAG.limitMs, signal);
    await this.#maintain(signal);
  }

  /** Waits until the available nodes have probably discarded log entries that the others lack. */
  async snapshot(snapshots: SnapshotWatch, signal: AbortSignal): Promise<void> {
    const { clock } = this.#live.cluster;
    const [start, before] = [clock.now(), snapshots.taken];
    await this.lag(signal);
    const leftMs = LAG.limitMs - (clock.now() - start) / 1e6;
    await this.until(() => snapshots.taken >= before + LAG.snapshots, leftMs, signal);
  }

  async #maintain(signal: AbortSignal): Promise<void> {
    const { system, workload } = this.#run.dependencies;
    const { cluster, monitor } = this.#live;
    for (const node of this.#faults.remaining) {
      for (const command of system.maintenance ?? []) {
        if (signal.aborted || !appliesTo(command, node, workload.name)) continue;
        const perform = (limit: AbortSignal): Promise<void> =>
          command.run(monitor.accessTo(node), limit);
        await within(cluster.clock, MAINTENANCE_MS, perform, signal).catch((error) => {
          if (!signal.aborted) warn(this.#run, failedMaintenance(command.name, messageOf(error)));
        });
      }
    }
  }

  /** Resolves to whether the cluster serves. A user's system gets the full recovery test. */
  async recovery(signal: AbortSignal): Promise<boolean> {
    const { recovery } = this.#live;
    const { recoverWithinMs } = this.#run;
    const procedureMs = PROCEDURE_MS + this.#scope.nodes.length * recoverWithinMs;
    const faults = this.#faults;
    // A graceful stop is limited by its grace period, so the limit starts again after each.
    while (faults.hasProcedure) {
      const isDue = (): boolean => !faults.hasProcedure || faults.isStoppingNode;
      if (!(await this.until(isDue, procedureMs, signal))) return false;
      if (!(await this.until(() => !faults.isStoppingNode, Infinity, signal))) return false;
    }
    if (recovery === null) {
      const isReady = await this.#readiness(signal);
      // The script of a shrunk run may have ended.
      if (this.#run.spec.script !== null) return isReady;
      return isReady && this.writes(RECOVERY_WRITES, recoverWithinMs, signal);
    }
    const isOver = await this.until(() => !recovery.isWaiting, Number.POSITIVE_INFINITY, signal);
    if (!isOver || recovery.failure !== null) return false;
    await awaitRejoin(this.#run, this.#live, recoverWithinMs, signal);
    return true;
  }

  /**
   * A system may be ready only while no transaction is open, which a steady load can prevent. So no
   * operation begins in the second half of the wait.
   */
  async #readiness(signal: AbortSignal): Promise<boolean> {
    const { clients, monitor } = this.#live;
    const halfMs = this.#run.recoverWithinMs / 2;
    if (await monitor.untilReady(halfMs, signal)) return true;
    if (this.#mayChangeLoad) hook(clients, 'hold', () => true);
    return monitor.untilReady(halfMs, signal).finally(() => this.resumeLoad());
  }
}
