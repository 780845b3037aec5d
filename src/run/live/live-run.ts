// A cluster that is up, and everything that is open because of it. This class connects the parts,
// and closes them in the right order.

import type { Anomaly } from '../../../checkers/checker.ts';
import { InputError } from '../../base/errors.ts';
import { hook } from '../../base/hook.ts';
import { Encounters } from '../../faults/encounters.ts';
import { Reactions } from '../../faults/reactions.ts';
import { Roster } from '../../faults/roster.ts';
import type { Op } from '../../history/types.ts';
import { changesState } from '../../history/writes.ts';
import type { NodeId } from '../../node/types.ts';
import type { Doubt, EarlyStop, RunResults, RunWarning } from '../../results/run.ts';
import type { RefusedCall } from '../../runtime/abilities/refusals.ts';
import type { Cluster } from '../../runtime/types.ts';
import { nodeNames } from '../../system/node-names.ts';
import { declaredMap } from '../../system/replication.ts';
import { claimsToLead } from '../../system/roles.ts';
import { assumedFallbacks } from '../../verdict/untested/software.ts';
import { OverdueRequests } from '../clients/overdue-requests.ts';
import { RunClients } from '../clients/run-clients.ts';
import type { RunDependencies } from '../dependencies.ts';
import { ViolationWatch } from '../judging/violation-watch.ts';
import { warn } from '../judging/warnings.ts';
import type { StartHooks } from '../lifecycle/start-hooks.ts';
import type { NodeBaseline } from '../nodes/node-baseline.ts';
import { coreOf } from '../parts.ts';
import type { RecoveryWatch } from '../recovery/watch.ts';
import type { ReplicaCheck } from '../replicas/replica-check.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { noteMoments } from '../summaries/reached.ts';
import { TopologyWatch } from '../topology/watch.ts';
import { AttemptWatch } from './attempt-watch.ts';
import type { Bail } from './bail.ts';
import { CrashLoops } from './crash-loops.ts';
import { Failures, lossOf } from './failures.ts';
import { handleFinishedHelper } from './finished-helpers.ts';
import { LateEffects } from './late-effects.ts';
import { doubtMessages, type MessageContext, warnOfMessages } from './message-doubts.ts';
import { Monitor } from './monitor.ts';
import { NodeExits } from './node-exits.ts';
import { Recording } from './recording.ts';
import { RunSignals } from './run-signals.ts';
import { ServiceWatch } from './service-watch.ts';
import { Supervisor } from './supervisor.ts';

/**
 * How long the last observation of connections may delay the end of a run. A busy Docker engine can
 * take a second for it.
 */
const LAST_OBSERVATION_MS = 2_000;

export class LiveRun {
  readonly cluster: Cluster;
  readonly roster: Roster;
  readonly signals: RunSignals;
  readonly failures: Failures;
  readonly exits: NodeExits;
  readonly crashLoops: CrashLoops;
  /** Null for a bundled system. */
  readonly panics: PreparedRun['panics'];
  readonly supervisor: Supervisor;
  readonly monitor: Monitor;
  readonly encounters: Encounters;
  readonly reactions: Reactions;
  readonly topology: TopologyWatch;
  /** Null unless the nodes are servers. */
  readonly services: ServiceWatch | null;
  /** Null unless the nodes are servers. */
  readonly attempts: AttemptWatch | null;
  readonly recording: Recording;
  readonly clients: RunClients;
  readonly lateEffects: LateEffects;
  /** Only for applications with faults at points, because other faults may swallow a reply. */
  readonly overdue: OverdueRequests | null;
  /** Set after the final phase, if one of those requests was never answered. */
  unanswered: Anomaly | null = null;
  /** Which of the system's moments have come, as far as the runtime sees them. */
  readonly moments: Readonly<Record<string, boolean>>;
  faults: RunResults['faults'] = [];
  /** Set at the start, if the system has `afterStart`. */
  startHooks: StartHooks | null = null;
  /** Set before the main phase, if the run waits for recovery. */
  recovery: RecoveryWatch | null = null;
  /** Set before the main phase, if the run checks each node. */
  nodes: NodeBaseline | null = null;
  /** Set before the main phase, for a user's system under concurrent load. */
  replicas: ReplicaCheck | null = null;
  /** Set before the main phase, if the observer has `violationSeen`. */
  bail: Bail | null = null;
  /** When a poll last found the cluster ready, if the run waits for recovery. */
  readyAt = 0;
  /** The same for a poll that found it not ready. */
  unreadyAt = 0;
  readonly #dependencies: RunDependencies;
  readonly #messages: MessageContext;
  /** Null unless the spec asks to stop at the first violation. */
  readonly #violations: ViolationWatch | null;

  constructor(run: PreparedRun, cluster: Cluster) {
    const { spec, dependencies, random, work, invariants, serviceUse } = run;
    const { observer, system, workload } = dependencies;
    const { clock } = cluster;
    this.cluster = cluster;
    this.roster = new Roster(nodeNames(spec));
    this.#dependencies = dependencies;
    this.#messages = { cluster, workload, serviceUse };
    this.signals = new RunSignals(dependencies.signal);
    this.failures = new Failures(this.signals);
    this.supervisor = new Supervisor(cluster, system, this.signals.watch, (error) =>
      this.failures.give(lossOf(error as Error)),
    );
    this.crashLoops = new CrashLoops(system, clock);
    this.panics = run.panics;
    this.exits = new NodeExits(
      this.failures,
      observer,
      this.supervisor,
      this.crashLoops,
      system.recovery?.startWithinMs,
    );
    this.monitor = new Monitor(cluster, system, spec.options, this.roster, dependencies.secrets);
    this.monitor.roleLines = run.roleLines;
    this.#violations = spec.stopOnViolation
      ? new ViolationWatch(work.checkers, clock, () => this.signals.endWork())
      : null;
    this.moments = noteMoments(cluster, system.moments ?? [], this.signals.watch);
    this.encounters = new Encounters(coreOf(system, spec) === 'majority');
    this.reactions = new Reactions(
      workload.operations,
      system.recovery && ((op, leader) => this.#isWriteOn(op, leader)),
    );
    this.topology = new TopologyWatch(
      this.roster,
      workload.operations,
      declaredMap(system, nodeNames(spec), spec.options),
    );
    this.services =
      cluster.traffic === undefined
        ? null
        : new ServiceWatch(cluster.traffic, clock, (links) =>
            this.encounters.useLinks(links, system.recovery?.isApplication),
          );
    void this.services?.run(this.signals.watch);
    // The other operations of business rules are observations.
    const actions = work.probes === undefined ? undefined : work.required;
    this.attempts = this.services && new AttemptWatch(cluster, (f) => actions?.includes(f) ?? true);
    this.lateEffects = new LateEffects(observer, spec.runtime !== 'sim');
    const { points } = run;
    this.overdue =
      points !== null && system.recovery?.isApplication
        ? new OverdueRequests(() => points.session.injections.length)
        : null;
    this.recording = new Recording({
      spec,
      dependencies,
      cluster,
      monitor: this.monitor,
      roster: this.roster,
      hasVersions: run.versions.length > 1,
      onOp: (op) => {
        this.clients.op(op);
        run.points?.op(op);
        this.encounters.op(op);
        this.topology.op(op);
        this.reactions.op(op);
        this.attempts?.op(op);
        this.nodes?.op(op);
        this.lateEffects.op(op);
        this.overdue?.op(op);
        this.recovery?.op(op);
        observer.op?.(op);
        this.#violations?.push(op);
      },
      onRefusal: (doubt) => this.failures.give(doubt),
    });
    this.clients = new RunClients({
      nonce: run.nonce,
      spec,
      dependencies,
      cluster,
      monitor: this.monitor,
      roster: this.roster,
      recorder: this.recording.recorder,
      encounters: this.encounters,
      overdue: this.overdue,
      random: random.fork('clients'),
      signal: this.signals.work,
      mayAbandon: () => this.stopped !== null,
      giveUp: (error) => this.failures.failClient(error),
    });
    hook(this.monitor, 'noteRefusal', (id, error) => this.failures.noteRefusal(id, error));
    hook(this.monitor, 'giveUp', (error) => this.failures.failClient(error));
    hook(this.monitor, 'warn', (warning) => warn(run, warning));
    hook(this.monitor, 'onPoll', (polled) => {
      this.crashLoops.polled(polled);
      invariants.polled(polled, clock.now());
      this.recording.polled(polled);
      this.topology.polled(polled);
      const elected = this.reactions.polled(this.topology.view(polled));
      run.scenarios?.feed.polled(polled);
      if (this.nodes !== null) for (const node of elected) this.clients.renewal.recall(node);
      if (this.recovery !== null)
        this[this.monitor.isReady(polled) ? 'readyAt' : 'unreadyAt'] = clock.now();
      for (const [node, status] of polled) {
        if (status !== null)
          cluster.holds?.noteRole(
            node,
            status.role,
            claimsToLead(status, node) ? node : status.leader,
          );
      }
    });
    cluster.onNodeExit((exit) => {
      if (handleFinishedHelper(exit, system, this.failures)) return;
      this.exits.handle(exit, clock.now(), this.roster.members.includes(exit.node));
    });
    cluster.onFailure((error) => {
      if (error instanceof InputError) this.failures.giveUp(error);
      else this.failures.give(lossOf(error));
    });
    hook(this.exits, 'onExit', (exit) => invariants.exited(exit, clock.now()));
  }

  /** Any write counts for a leader that has no client, such as an application's database. */
  #isWriteOn(op: Op, leader: NodeId): boolean {
    if (op.f === 'txn' && !changesState(op, this.#dependencies.workload.operations)) return false;
    if (this.topology.mayServeOnlyOthers) return false;
    return this.nodes === null || op.node === leader || this.clients.threadsOn(leader).length === 0;
  }

  /** The violation that ended the clients' work, if one did. */
  get stopped(): EarlyStop | null {
    return this.#violations?.stop ?? this.bail?.stop ?? null;
  }

  get refusals(): readonly RefusedCall[] {
    return this.cluster.refusals?.list() ?? [];
  }

  /** What was in doubt on the way; to be asked for once the run has stopped. */
  get allDoubts(): readonly Doubt[] {
    const refused = this.refusals.flatMap(({ text, isOptional }): Doubt[] =>
      isOptional ? [] : [{ code: 'not-simulated', text }],
    );
    return [
      ...refused,
      ...this.failures.doubts,
      ...doubtMessages(this.#messages),
      ...this.clients.doubts,
    ];
  }

  /** Complete once the cluster has stopped. */
  get warnings(): readonly RunWarning[] {
    return [...warnOfMessages(this.#messages), ...assumedFallbacks(this.refusals)];
  }

  /** Watches for violations until the clients' work ends. */
  async watchViolations(): Promise<void> {
    await this.#violations?.run(this.signals.work);
  }

  /** Returns what could not be removed. */
  async stop(): Promise<readonly string[]> {
    this.signals.close();
    this.clients.stop();
    this.monitor.close();
    if (this.services !== null) await this.services.refresh(LAST_OBSERVATION_MS);
    const left = await this.cluster.stop();
    this.recording.close();
    return left;
  }
}
