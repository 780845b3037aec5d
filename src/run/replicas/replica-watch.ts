// Checks after each scenario, and at the end of a run, that each group of a user's cluster has at
// most one leader, and that the copies of its members converge.

import type { Anomaly, CheckResult } from '../../../checkers/checker.ts';
import type { Conflict, Difference } from '../../../checkers/copy-conflicts.ts';
import { groupBy } from '../../../checkers/group-by.ts';
import { conflictingCopy, divergedCopy, twoLeaders } from '../../../checkers/replicas.ts';
import { hook } from '../../base/hook.ts';
import { redactData } from '../../base/secrets/redact-json.ts';
import type { FaultController } from '../../faults/controller.ts';
import { nemesisNameOf } from '../../faults/plan/opening.ts';
import { eventsBetween, positionAt } from '../../history/recorded-history.ts';
import type { NodeId } from '../../node/types.ts';
import type { NodeFinalReads } from '../../results/run.ts';
import type { Group } from '../../system/cluster-map.ts';
import { copyOperationOf } from '../../system/copies.ts';
import {
  excusedDisagreement,
  loggedLeaders,
  lostCopy,
  noCopyCompared,
  skippedCopies,
  unreadCopy,
} from '../../verdict/untested/copies.ts';
import { warn } from '../judging/warnings.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { type FindConflicts, watchConflicts } from './conflict-watch.ts';
import { CopyComparison } from './copy-comparison.ts';
import { CopyReader } from './copy-reader.ts';
import { type CopyRequest, CopyRequests } from './copy-requests.ts';
import type { ReplicaCheck } from './replica-check.ts';
import { dataGroups, hasEqualCopies, intactMembers, ledGroups } from './replica-groups.ts';
import { type Overdue, retryWithinLimit } from './retry.ts';
import { claimants, findRivals } from './rival-leaders.ts';

/** Above the process numbers of the workload's clients. */
const FIRST_PROCESS = 1_000_000_000;

/** Null for a bundled system, and for a run that performs one operation at a time. */
export function watchReplicas(
  run: PreparedRun,
  live: LiveRun,
  faults: FaultController,
): ReplicaCheck | null {
  if (run.dependencies.system.recovery === undefined || run.points !== null) return null;
  return new ReplicaWatch(run, live, faults);
}

class ReplicaWatch implements ReplicaCheck {
  readonly #run: PreparedRun;
  readonly #live: LiveRun;
  readonly #faults: FaultController;
  readonly #requests: CopyRequests;
  readonly #conflictsIn: FindConflicts;
  readonly #anomalies: Anomaly[] = [];
  /** The nodes whose copy has been compared, and those whose copy could never be read. */
  readonly #compared = new Set<NodeId>();
  readonly #unreadable = new Set<NodeId>();
  /** For each node that was reported as diverged, the number of faults until then. */
  readonly #diverged = new Map<NodeId, number>();
  #comparisons = 0;
  /** Why the latest attempt at a comparison read no data. */
  #failure: string | undefined;
  /** Set once a wait has ended in a violation, or in a reason for `unknown`. */
  #hasFailed = false;
  /** Their reason is recorded once. The checks go on, because they may still prove a violation. */
  #hasUnprovenRivals = false;
  /** The length of the history at the last comparison. */
  #position = 0;
  #process = FIRST_PROCESS;

  constructor(run: PreparedRun, live: LiveRun, faults: FaultController) {
    const { system, workload } = run.dependencies;
    this.#run = run;
    this.#live = live;
    this.#faults = faults;
    this.#conflictsIn = watchConflicts(live, faults);
    this.#requests = new CopyRequests(workload, workload.needsNoClient ? {} : system.copies);
  }

  get result(): CheckResult | null {
    const statistics = { comparisons: this.#comparisons };
    if (this.#anomalies.length > 0)
      return { verdict: 'invalid', anomalies: this.#anomalies, statistics };
    return this.#comparisons > 0 && !this.#hasFailed ? { verdict: 'valid', statistics } : null;
  }

  hasDiverged(node: NodeId): boolean {
    return this.#diverged.get(node) === this.#faults.records.length;
  }

  async afterScenario(): Promise<void> {
    const [run, live] = [this.#run, this.#live];
    const { recovery, clients } = live;
    if (!this.#mayCheck()) return;
    // Queues and locks have no read of a copy to declare.
    const isDeclarable =
      copyOperationOf(run.dependencies.workload.operations) !== null &&
      dataGroups(live).some(({ leader }) => leader !== undefined);
    if (isDeclarable && !this.#requests.isDeclared) warn(run, skippedCopies('no-read-declared'));
    const hasRivals = ledGroups(live).some(
      (group) => claimants(group, live, this.#faults).length > 1,
    );
    if (recovery === null || (!hasRivals && !this.#requests.isDeclared)) return;
    // The limit counts only from a recovery, and a recovery needs the load.
    if (!(await recovery.awaitService(run.spec.timeLimitMs))) return;
    await this.#checkLeaders();
    // A further write could overwrite a difference, or keep a slow copy behind.
    hook(clients, 'hold', () => true);
    try {
      await recovery.postponeDuring(() => this.#compareCopies(this.#position));
    } finally {
      clients.hold = undefined;
    }
  }

  async atEnd(): Promise<void> {
    const { isUnready, finalReads = {}, plan, dependencies } = this.#run;
    if (isUnready || !this.#mayCheck()) return;
    // A custom fault may promote a second leader on purpose.
    const custom = dependencies.system.faults?.map(({ name }) => name) ?? [];
    if (!plan.some((fault) => custom.includes(nemesisNameOf(fault)))) await this.#checkLeaders();
    // The final reads have then waited for the same node, and reported it.
    const nodesThat = (outcome: NodeFinalReads['outcome']): readonly NodeId[] =>
      Object.keys(finalReads).filter((node) => finalReads[node]?.outcome === outcome);
    if (nodesThat('behind').length > 0 || nodesThat('failed').length > 0) {
      if (this.#requests.isDeclared) await this.findConflict(nodesThat('behind'));
      return;
    }
    await this.#compareCopies(this.#finalPosition);
    if (this.#comparisons > 0 || this.#failure === undefined || this.#hasFailed) return;
    const isDeclared = dependencies.system.promisesCopies === true;
    const { doubts, warnings } = noCopyCompared(this.#failure, isDeclared);
    this.#run.doubts.push(...doubts);
    for (const warning of warnings) warn(this.#run, warning);
  }

  /** The `overdue` nodes have already had the recovery limit to repair their copies. */
  async findConflict(overdue: readonly NodeId[] = []): Promise<boolean> {
    const live = this.#live;
    const { workload } = this.#run.dependencies;
    const events = eventsBetween(live.recording.recorder.history, this.#finalPosition);
    const requests = new CopyRequests(workload, { read: [workload.name] }).next(events);
    if (requests.every(({ content }) => content === undefined)) return false;
    for (const group of dataGroups(live).filter((each) => hasEqualCopies(each, live))) {
      if (!this.#mayCheck()) break;
      const time = live.cluster.clock.now();
      const conflicts = await this.#withComparison(this.#readable(group), requests, (comparison) =>
        comparison.pass().then(() => this.#conflictsIn(group, comparison)),
      );
      const proven = conflicts.filter(({ isFinal, node }) => isFinal || overdue.includes(node));
      if (this.#reportConflicts(proven, time)) return true;
    }
    return false;
  }

  /** The final reads name every key. */
  get #finalPosition(): number {
    return positionAt(this.#live.recording.recorder.history, this.#run.phases.startsNs.final ?? 0);
  }

  #mayCheck(): boolean {
    const { topology, recovery, exits, signals } = this.#live;
    if (topology.found === null || topology.contradictions.length > 0) return false;
    return !(
      this.#hasFailed ||
      signals.work.aborted ||
      recovery?.failure ||
      exits.hasAbandonedNode
    );
  }

  async #checkLeaders(): Promise<void> {
    for (const group of ledGroups(this.#live)) {
      const rivals = await findRivals(this.#run, this.#live, this.#faults, group);
      if (rivals?.isProven) this.#report(twoLeaders(rivals.nodes, rivals), rivals);
      else if (rivals !== null && !this.#hasUnprovenRivals) {
        this.#hasUnprovenRivals = true;
        this.#run.doubts.push(loggedLeaders(rivals.nodes));
      }
    }
  }

  /** Compares the keys that the history names from this position on. */
  async #compareCopies(from: number): Promise<void> {
    const [run, live] = [this.#run, this.#live];
    if (!this.#requests.isDeclared || !this.#mayCheck()) return;
    const { history } = live.recording.recorder;
    const requests = this.#requests.next(eventsBetween(history, from));
    this.#position = history.length;
    const isExpected = run.scenarios !== null || run.dependencies.system.promisesCopies === true;
    for (const group of dataGroups(live)) {
      if (!hasEqualCopies(group, live)) {
        if (isExpected) warn(run, skippedCopies('replicas-unknown'));
        continue;
      }
      const nodes = this.#readable(group);
      if (isExpected && nodes.length < intactMembers(group, live, this.#faults).length)
        warn(run, skippedCopies('member-without-client'));
      if (nodes.length > 1 && requests.length > 0 && this.#mayCheck())
        await this.#withComparison(nodes, requests, (each) => this.#compare(group, each));
    }
  }

  #readable(group: Group): readonly NodeId[] {
    const { clientNodes } = this.#live.clients.renewal;
    return intactMembers(group, this.#live, this.#faults).filter((node) =>
      clientNodes.includes(node),
    );
  }

  #withComparison<Result>(
    nodes: readonly NodeId[],
    requests: readonly CopyRequest[],
    use: (comparison: CopyComparison) => Promise<Result>,
  ): Promise<Result> {
    const [run, live] = [this.#run, this.#live];
    const readers = new Map(
      nodes.map((node) => [node, new CopyReader(run, live, node, () => this.#process++)]),
    );
    const { hasShards } = live.topology;
    const comparison = new CopyComparison({
      ...{ nodes, requests, hasShards, signal: live.signals.work },
      read: (node, invocation) => (readers.get(node) as CopyReader).read(invocation),
      isAwaited: (node) => this.#compared.has(node) || !this.#unreadable.has(node),
      hasServed: (node) => this.#compared.has(node),
      // A shard, or one of several groups, may hold none of the keys.
      awaitsData: this.#compared.size === 0 && !hasShards && dataGroups(live).length === 1,
    });
    return use(comparison).finally(() => {
      for (const reader of readers.values()) reader.close();
    });
  }

  async #compare(group: Group, comparison: CopyComparison): Promise<void> {
    const [run, live] = [this.#run, this.#live];
    const time = live.cluster.clock.now();
    let conflicts: readonly Conflict[] = [];
    let passes = 0;
    const overdue = await retryWithinLimit(run, live, this.#faults, async () => {
      conflicts = [];
      if (await comparison.pass()) return true;
      // Most differences are gone in the second pass, and need no search of the history.
      if (++passes > 1) conflicts = await this.#conflictsIn(group, comparison);
      return conflicts.some(({ isFinal }) => isFinal);
    });
    if (live.signals.work.aborted) return;
    if (comparison.hasData) this.#comparisons++;
    else if (comparison.compared.size > 0) this.#failure = 'every copy was empty';
    else [this.#failure] = comparison.problems.values();
    for (const node of comparison.compared) this.#compared.add(node);
    for (const [node, problem] of comparison.problems) {
      // A shard may own none of the keys.
      const isExpected = live.topology.hasShards && comparison.compared.size === 0;
      if (this.#compared.has(node) || this.#unreadable.has(node) || isExpected) continue;
      this.#unreadable.add(node);
      warn(run, unreadCopy(node, problem));
    }
    const proven = conflicts.filter(({ isFinal }) => isFinal || overdue !== null);
    if (!this.#reportConflicts(proven, time) && overdue !== null)
      this.#reportOverdue(comparison, overdue);
  }

  /** No load on the host excuses a conflict. Returns whether there is one. */
  #reportConflicts(conflicts: readonly Conflict[], time: number): boolean {
    const shown = conflicts.map((each) => ({ ...each, difference: this.#redact(each.difference) }));
    for (const own of groupBy(shown, ({ node }) => node).values())
      this.#anomalies.push(conflictingCopy(own as [Conflict, ...Conflict[]], time));
    this.#hasFailed ||= conflicts.length > 0;
    return conflicts.length > 0;
  }

  /** A summary abbreviates values, after which their secrets could no longer be found. */
  #redact(difference: Difference): Difference {
    const { secrets } = this.#run.dependencies;
    if (secrets === undefined || secrets.isEmpty) return difference;
    const values = Object.entries(difference.values).map(([node, text]) => [
      node,
      JSON.stringify(redactData(secrets, JSON.parse(text))),
    ]);
    return { ...difference, values: Object.fromEntries(values) };
  }

  #reportOverdue({ differences, failing, problems }: CopyComparison, overdue: Overdue): void {
    for (const [node, own] of groupBy(differences, ([node]) => node)) {
      const found = own.map(([, each]) => this.#redact(each)) as [Difference, ...Difference[]];
      this.#report(divergedCopy(node, found, overdue), overdue);
      if (overdue.excuse === null) this.#diverged.set(node, this.#faults.records.length);
    }
    for (const node of failing.filter((each) => this.#compared.has(each))) {
      this.#hasFailed = true;
      this.#run.doubts.push(lostCopy(node, problems.get(node), overdue));
    }
  }

  #report(anomaly: Anomaly, { excuse }: Overdue): void {
    this.#hasFailed = true;
    if (excuse === null) this.#anomalies.push(anomaly);
    else this.#run.doubts.push(excusedDisagreement(anomaly, excuse));
  }
}
