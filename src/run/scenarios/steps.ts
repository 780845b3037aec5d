// Performs the steps of one scenario, and notes the premises that did not occur.

import { stepFaultRecords } from '../../../nemeses/scenario/step-faults.ts';
import { OVER, sleep } from '../../base/clock.ts';
import { allEnded } from '../../faults/control/pacing.ts';
import type {
  AwaitStep,
  HealStep,
  InjectStep,
  Premise,
  ScenarioStep,
} from '../../faults/vocabulary/scenario.ts';
import type { NodeId } from '../../node/types.ts';
import type { FailoverAttempt, FailoverMiss } from '../../results/facts.ts';
import type { Doubt } from '../../results/run.ts';
import { demandOf, type PastSteps } from '../../system/failover.ts';
import { reasonOfMiss } from '../../verdict/audit/failover.ts';
import { readFromEachNode } from '../stages/node-reads.ts';
import { leaderServingAlone, PROMOTION_MS } from '../topology/rejoin.ts';
import { Rounds } from './churn/rounds.ts';
import { USUAL_FAILOVERS } from './failover-timing.ts';
import type { ScenarioFault } from './scenario-faults.ts';
import { activityOf } from './step-activity.ts';
import type { StepParts } from './step-parts.ts';

/** Enough to read or change every key that is in use. */
const OPERATIONS = 15;
/** After a trigger or a race, a promotion is not a premise, so it gets fewer attempts. */
const PROMOTION = {
  /** Another node can win an election by chance, but each attempt costs a failover. */
  attempts: 3,
  attemptsAfterTrigger: 2,
  attemptsAfterRace: 1,
  /**
   * How long only the chosen node receives the leader's writes. A few writes must fit, but the
   * other followers must not yet start an election.
   */
  leadFailovers: 0.12,
  /** An upper limit, with room for split votes. The wait ends as soon as a leader serves. */
  electionFailovers: 4,
};
/** A shorter stall ends before Ordeal can react. Each length gets the time of a slow election. */
const STALL = { minimumMs: 10, failovers: 1.5 };
/** A leader retries an unreachable follower with a backoff, which is up to 10 s in hashicorp/raft. */
const INSTALL_MS = 12_000;

export class Steps {
  /** Why the remaining steps would test nothing. */
  obstacle: Doubt | null = null;
  isPromoted: boolean | undefined;
  lacksFailover = false;
  /** Whether a required failover did not happen. The audit reports that, and the run ends. */
  hasMissedFailover = false;
  /** Set if the first leader's peers were given time to become voters. */
  settleMs: number | undefined;
  readonly rounds: Rounds;
  readonly #parts: StepParts;
  /** In the order of the steps. */
  readonly #unmet = new Set<Premise>();
  #hasTargetedLeader = false;
  #hasHealed = false;
  #hasRaced = false;
  /** `left`: nodes have left since the last wait. `swapped`: others returned at the same time. */
  #change: 'none' | 'left' | 'swapped' = 'none';
  #awaitsInstall = false;
  /** The last wait for service was in vain, and no fault has been healed since. */
  #isStalled = false;
  #promotionAttempts = PROMOTION.attempts;

  constructor(parts: StepParts) {
    this.#parts = parts;
    this.rounds = new Rounds(parts, async (signal) => {
      await this.perform([], signal);
      if (this.#isSettling) await parts.timing.settle(signal);
      return this.obstacle === null && !signal.aborted;
    });
  }

  /** The premises that did not occur. A single node has no peer that could go on without it. */
  get unmet(): readonly Premise[] {
    const { live, snapshots } = this.#parts;
    if (live.roster.members.length === 1) return [];
    if (this.rounds.lacksService) return ['quorum'];
    return [...this.#unmet].filter(
      (each) => each !== 'snapshot' || snapshots.install === undefined,
    );
  }

  /** Call it before the steps of a trigger. */
  interrupt(): void {
    this.isPromoted = undefined;
    this.#awaitsInstall = false;
    this.#promotionAttempts = PROMOTION.attemptsAfterTrigger;
  }

  /** Ends with a recovery. After the signal, it only completes the injections and healings in progress. */
  async perform(steps: readonly ScenarioStep[], signal: AbortSignal): Promise<void> {
    const { cast, snapshots, waits, timing } = this.#parts;
    const groups = grouped([...steps, { heal: 'all' }, { await: 'recovery' }]);
    // The snapshot that would replace a repair can arrive before that wait begins.
    if (steps.some((step) => awaits(step, 'repair'))) snapshots.noteAway(cast.nodesOf('leader'));
    try {
      for (const [index, group] of groups.entries()) {
        if (this.#isSettling && group.some((step) => 'inject' in step)) await timing.settle(signal);
        // The crash after an election must not wait.
        const isUrgent = awaits(groups[index - 1]?.[0], 'leader');
        if (group.some(stopsAtOnce) && !isUrgent && !this.#isRacing) await waits.burst(signal);
        if (signal.aborted || this.obstacle !== null) return;
        if (!group.some((step) => 'inject' in step)) waits.resumeLoad();
        await allEnded(group.map((step) => this.#perform(step, signal)));
        this.#checkOrchestrator(group);
        if (this.#change === 'left' && group.some((step) => 'await' in step)) this.#change = 'none';
      }
    } finally {
      waits.resumeLoad();
      this.#recordTakeover();
    }
  }

  /** Churn has no such premises, because each of its rounds counts the nodes that are available. */
  #checkOrchestrator(group: readonly ScenarioStep[]): void {
    const { faults } = this.#parts;
    if (this.rounds.record !== undefined || !group.some((step) => 'heal' in step)) return;
    if (faults.returnedEarly !== undefined) this.#unmet.add('absence');
    if (faults.blocked !== undefined) this.#unmet.add('return');
  }

  /** Another node may lead without serving a write, or only after the wait for it has ended. */
  #recordTakeover(): void {
    const { run, live, scope, timing } = this.#parts;
    if (scope.hasLeader && timing.isFixed && live.reactions.leadership.failovers)
      run.facts.push({ kind: 'takeover', group: scope.group.name });
  }

  /** Call it after a wait for a new leader has ended without one. */
  #recordNoTakeover(waitedMs: number): void {
    const { run, scope, cast, faults, timing } = this.#parts;
    const isAway = cast.nodesOf('leader').every((node) => !faults.remaining.includes(node));
    if (timing.isFixed && isAway && waitedMs > 0 && faults.leader === null)
      run.facts.push({ kind: 'no-takeover', group: scope.group.name, waitedMs });
  }

  #perform(step: ScenarioStep, signal: AbortSignal): Promise<unknown> {
    const { run, cast } = this.#parts;
    run.dependencies.observer.activity?.(activityOf(step, cast));
    if ('await' in step) return this.#await(step, signal);
    if ('race' in step) return this.#race(cast.nodesOf(step.race));
    if ('promote' in step) return this.#promote(cast.nodesOf(step.promote)[0], signal);
    if ('heal' in step) return this.#heal(step);
    if ('round' in step) return this.rounds.perform(step.round, signal);
    if ('transfer' in step) return this.#transfer(step.transfer, signal);
    return step.inTurn ? this.#injectInTurn(step, signal) : this.#inject(step);
  }

  /** Waits until another node leads, which is a premise. */
  async #transfer(name: string, signal: AbortSignal): Promise<void> {
    const { cast, faults, waits, timing, transfers } = this.#parts;
    const { leader } = faults;
    const hasMoved = (): boolean => ![null, leader].includes(faults.electedLeader);
    const isAccepted = leader !== null && (await transfers.start(name, leader));
    if (await waits.election(isAccepted ? timing.patienceMs : 0, signal, hasMoved))
      cast.noteLeader(faults.electedLeader as NodeId);
    else this.#unmet.add('transfer');
  }

  async #injectInTurn(step: InjectStep, signal: AbortSignal): Promise<void> {
    const { cast, faults, waits, timing } = this.#parts;
    const { leader } = faults;
    const nodes = cast.nodesOf(step.on);
    for (const node of nodes.toSorted((a, b) => Number(a === leader) - Number(b === leader))) {
      if (this.#isSettling) await timing.settle(signal);
      if (signal.aborted || this.obstacle !== null) return;
      if (stepFaultRecords[step.inject].stops && !this.#isRacing) await waits.burst(signal);
      await this.#inject(step, [node]);
      waits.resumeLoad();
      await this.#heal({ heal: step.on, only: step.inject });
      await this.#awaitRecovery(signal);
    }
  }

  get #isSettling(): boolean {
    const { faults, timing } = this.#parts;
    return faults.active.length === 0 && this.obstacle === null && timing.isSettling;
  }

  async #race(nodes: readonly NodeId[]): Promise<void> {
    this.#hasRaced = true;
    this.#promotionAttempts = PROMOTION.attemptsAfterRace;
    await this.#parts.race?.open(nodes);
  }

  /** Holds and operations can delay a correct cluster, so no promise applies and nothing is measured. */
  get #isRacing(): boolean {
    return this.#parts.race?.isOpen === true;
  }

  #inject(
    { inject: name, on, from, failovers, inTurn: _, ...crash }: InjectStep,
    nodes = this.#parts.cast.nodesOf(on),
  ): Promise<void> {
    const { scope, cast, faults, snapshots, race, timing } = this.#parts;
    const lengthMs = timing.slowdownMs(failovers);
    this.#change = 'left';
    if (scope.hasLeader && !this.#hasTargetedLeader && ['leader', 'leader-side'].includes(on)) {
      this.#hasTargetedLeader = true;
      if (faults.leader !== null && !nodes.includes(faults.leader)) this.#unmet.add('roles');
    }
    if (!scope.knowsFollowers && !['leader', 'successor', 'all'].includes(on))
      this.#unmet.add('shard');
    const { stops } = stepFaultRecords[name];
    if (stops) snapshots.noteStopped(nodes);
    const inject = (): Promise<void> =>
      faults.inject({ ...crash, name, on, nodes, lengthMs, peers: from && cast.nodesOf(from) });
    return race?.isOpen && stops && on === 'all' ? race.endWith(inject) : inject();
  }

  #heal({ heal, only }: HealStep): Promise<void> {
    const { cast, faults, snapshots } = this.#parts;
    this.#isStalled = false;
    this.#hasHealed = true;
    if (this.#change === 'left') this.#change = 'swapped';
    // A snapshot can arrive before the healing has returned.
    snapshots.noteAvailable(cast.nodesOf(heal));
    return faults.heal(
      ({ on, name }) => (heal === 'all' || heal === on) && name === (only ?? name),
    );
  }

  #await(step: AwaitStep, signal: AbortSignal): Promise<unknown> {
    const { await: condition, failovers, restart, idle, impatient, brief } = step;
    const { waits, timing } = this.#parts;
    switch (condition) {
      case 'time':
        return waits.time(timing[brief ? 'brief' : 'of'](failovers ?? 1), signal, impatient);
      case 'writes':
      case 'reads':
        return this.#awaitOperations(condition, signal, idle);
      case 'snapshot':
        return this.#awaitSnapshot(restart === true, signal);
      case 'recovery':
        return this.#awaitRecovery(signal);
      case 'failover':
        return idle ? this.#awaitIdleFailover(step, signal) : this.#awaitFailover(step, signal);
      case 'leader':
        return this.#awaitElection(signal);
      case 'repair':
        return this.#awaitRepair(signal);
    }
  }

  /** Unlike a failover, it needs no write, so the next step can precede the leader's first commit. */
  async #awaitElection(signal: AbortSignal): Promise<void> {
    const { cast, faults, waits, timing } = this.#parts;
    if (faults.hasQuorum) await this.#shortenStalls(signal);
    await waits.election(faults.hasQuorum ? timing.patienceMs : 0, signal);
    const { electedLeader } = faults;
    if (electedLeader === null) this.#unmet.add('failover');
    // If the first leader is elected again, `successor` still names the one in between.
    else if (!cast.nodesOf('leader').includes(electedLeader)) cast.noteLeader(electedLeader);
  }

  /** An election needs an unknown number of syncs in a row, so a stall is halved until one succeeds. */
  async #shortenStalls(signal: AbortSignal): Promise<void> {
    const { faults, waits, timing } = this.#parts;
    const isTooLong = ({ name, lengthMs = 0 }: ScenarioFault): boolean =>
      name === 'stall-disk' && lengthMs > STALL.minimumMs && lengthMs < timing.of(1);
    for (;;) {
      const stalls = faults.active.filter(isTooLong);
      if (stalls.length === 0 || (await waits.election(timing.of(STALL.failovers), signal))) return;
      if (signal.aborted || waits.isFutile()) return;
      for (const stall of stalls)
        await faults.inject({
          ...stall,
          lengthMs: Math.ceil((stall.lengthMs as number) / 2),
          mayMiss: true,
        });
      await faults.heal((fault) => stalls.includes(fault));
    }
  }

  /** A recovery in which the returning leader corrects its log, and gets no snapshot. */
  async #awaitRepair(signal: AbortSignal): Promise<void> {
    await this.#awaitRecovery(signal);
    if (this.#parts.snapshots.install !== undefined) this.#unmet.add('repair');
  }

  async #awaitOperations(
    kind: 'writes' | 'reads',
    signal: AbortSignal,
    idle = false,
  ): Promise<void> {
    const { waits, timing } = this.#parts;
    if (this.#isStalled || (await this.#serves(kind, signal)))
      await waits[kind](OPERATIONS - 1, timing.writesMs, signal);
    if (idle && !(await waits.lastWrite(timing.patienceMs, signal))) this.#unmet.add('writes');
  }

  /** Waits for one successful operation, as a premise. */
  async #serves(kind: 'writes' | 'reads', signal: AbortSignal): Promise<boolean> {
    const { live, scope, faults, waits, timing } = this.#parts;
    const { clock } = live.cluster;
    const start = clock.now();
    const { expectation } = timing;
    const away = scope.nodes.filter((node) => !faults.remaining.includes(node));
    const isFailover = kind === 'writes' && faults.hasQuorum && away.length > 0;
    const isPromised =
      isFailover &&
      expectation.kind === 'majority-serves' &&
      demandOf(expectation, this.#past) === 'required';
    const record = (isServed: boolean, miss?: FailoverMiss): void => {
      if (isFailover && !scope.hasLeader && !signal.aborted) this.#record({ isServed, away }, miss);
    };
    const limitMs = Math.max(
      timing.writesMs,
      faults.hasQuorum ? timing.patienceMs : 0,
      isPromised ? timing.provenWithinMs : 0,
    );
    if (await waits[kind](1, limitMs, signal)) {
      if (isPromised && !this.#isRacing) timing.noteStall((clock.now() - start) / 1e6);
      record(true);
      return true;
    }
    // If a quorum is a majority of the last view, as in Galera, a node counts only once it has rejoined.
    const needsRejoin = this.#change === 'swapped' && scope.hasPeers && faults.hasQuorum;
    if (
      needsRejoin &&
      (await this.#repeatFaults(0, signal)) &&
      (await waits[kind](1, limitMs, signal))
    )
      return true;
    if (isPromised) record(false, { expected: 'majority-serves', demand: 'required' });
    // The node that is away may be a hidden leader, which nothing replaces.
    else if (!scope.hasPeers && !this.#hasHealed && !faults.mayPreventFailover) record(false);
    this.#unmet.add(isPromised && !this.#isRacing ? 'quorum' : kind);
    this.#isStalled = true;
    return false;
  }

  /** Heals the active faults, and injects them again `afterMs` after the recovery. False without one. */
  async #repeatFaults(afterMs: number, signal: AbortSignal): Promise<boolean> {
    const { live, faults } = this.#parts;
    const { active } = faults;
    if (signal.aborted || this.#isRacing) return false;
    await faults.heal(() => true);
    await this.#awaitRecovery(signal);
    if (this.obstacle === null) await sleep(live.cluster.clock, afterMs, signal);
    if (signal.aborted || this.obstacle !== null) return false;
    await allEnded(active.map((fault) => faults.inject(fault)));
    return true;
  }

  get #past(): PastSteps {
    const { hasLostQuorum, mayPreventFailover } = this.#parts.faults;
    const { hasFailedOver, hasWaited } = this.#parts.timing;
    const hasHealed = this.#hasHealed;
    return { hasHealed, hasLostQuorum, mayPreventFailover, hasFailedOver, hasWaited };
  }

  /** Records a wait for the audit. A failed recovery already explains why nothing was served. */
  #record(wait: Pick<FailoverAttempt, 'isServed' | 'away'>, missed?: FailoverMiss): void {
    const { run, live, name: scenario, scope, timing } = this.#parts;
    if (!wait.isServed && (this.#isRacing || live.recovery?.failure)) return;
    const attempt = { kind: 'failover', group: scope.group.name, ...wait } as const;
    const miss = missed && {
      ...{ ...missed, scenario, waitedMs: timing.withinMs },
      ...(live.topology.map.groups.length > 1 && { namesGroup: true as const }),
    };
    run.facts.push({ ...attempt, ...(miss && { miss }) });
    timing.hasWaited ||= miss !== undefined;
    if (miss?.demand !== 'required') return;
    this.hasMissedFailover = true;
    // Without a leader, the remaining steps can still show a stale read.
    if (miss.expected === 'new-leader')
      this.obstacle ??= reasonOfMiss({ ...attempt, miss: { ...miss, scenario: undefined } });
  }

  async #awaitSnapshot(restarts: boolean, signal: AbortSignal): Promise<void> {
    const { scope, faults, waits, snapshots } = this.#parts;
    const nodes = faults.remaining;
    snapshots.noteAway(scope.nodes.filter((node) => !nodes.includes(node)));
    const isServing = !this.#isStalled && (await this.#serves('writes', signal));
    if (!this.#maySendSnapshot) return isServing ? waits.lag(signal) : undefined;
    this.#unmet.add('snapshot');
    if (!isServing) return;
    await waits.snapshot(snapshots, signal);
    this.#awaitsInstall = snapshots.isInstallLikely;
    if (restarts && this.#awaitsInstall && faults.hasQuorum && !signal.aborted)
      await this.#restart(nodes, signal);
  }

  /** The server's fact describes the groups that hold its data. A declared moment overrides it. */
  get #maySendSnapshot(): boolean {
    const { run, live, scope, snapshots, timing } = this.#parts;
    const { withoutSnapshots } = run.dependencies.system;
    const holdsData = scope.group === live.topology.map.groups[0] || scope.group.isShard;
    if (withoutSnapshots === undefined || snapshots.isDeclared || !holdsData) return true;
    return withoutSnapshots === 'fixed-primary' && !(timing.isFixed && scope.hasLeader);
  }

  async #restart(nodes: readonly NodeId[], signal: AbortSignal): Promise<void> {
    const { scope, cast, faults, waits, timing } = this.#parts;
    const kill: ScenarioFault = { name: 'kill', nodes };
    await faults.inject(kill);
    await faults.heal((fault) => fault === kill);
    await waits.writes(1, timing.patienceMs, signal, scope.hasLeader);
    cast.noteRecovered(nodes);
    if (scope.hasLeader && faults.leader !== null) cast.noteLeader(faults.leader);
  }

  async #awaitRecovery(signal: AbortSignal): Promise<void> {
    const { live, faults, waits, snapshots, transfers } = this.#parts;
    const { clock } = live.cluster;
    if (!transfers.isIdle) await transfers.ended();
    // The recovery limit begins when the last delayed sync or message is over.
    const lateMs = faults.slowMs;
    if (lateMs > 0) await live.recovery?.postponeDuring(() => sleep(clock, lateMs, signal));
    // A node that forwards its requests serves before it has caught up.
    const limitMs = this.#awaitsInstall ? INSTALL_MS : 0;
    this.#awaitsInstall = false;
    await waits.until(() => snapshots.install !== undefined, limitMs, signal);
    if (this.#isRacing) await this.#parts.race?.finish();
    if (((await waits.recovery(signal)) && (await this.servesOnEachNode())) || signal.aborted)
      return;
    this.obstacle = { code: 'no-recovery', text: 'the cluster did not serve again' };
  }

  /** For a bundled system. The recovery test of a user's system includes each node. */
  async servesOnEachNode(): Promise<boolean> {
    const { run, live, controller } = this.#parts;
    if (live.recovery !== null) return true;
    const result = await readFromEachNode(run, live, controller.undamaged());
    if (result !== null) run.nodeReads = result;
    return result?.verdict !== 'invalid';
  }

  /** One slow request holds up an idle load, so only the full load can show that a failover is missing. */
  async #awaitIdleFailover(step: AwaitStep, signal: AbortSignal): Promise<void> {
    const { failovers } = step;
    const { scope, faults, waits, timing } = this.#parts;
    if (scope.hasLeader && faults.hasQuorum) {
      const limitMs = failovers === undefined ? timing.patienceMs : timing.of(failovers);
      const end = new AbortController();
      const writing = waits.lastWrite(limitMs, AbortSignal.any([signal, end.signal]));
      const electing = this.#awaitLeader(limitMs, signal).finally(() => end.abort(OVER));
      await allEnded([writing, electing]);
      if (await electing) return;
      waits.resumeLoad();
    }
    await this.#awaitFailover(step, signal);
    if (!this.#isStalled) await waits.lastWrite(timing.patienceMs, signal);
  }

  async #awaitFailover(step: AwaitStep, signal: AbortSignal): Promise<void> {
    const { run, live, scope, faults, waits, timing } = this.#parts;
    const { failovers, unlessFixed, fullLimit } = step;
    const isUnneeded = unlessFixed === true && timing.isFixed;
    const isPremise = failovers === undefined || !faults.mayPreventFailover;
    if (!scope.hasLeader) {
      const serving = isPremise
        ? this.#serves('writes', signal)
        : waits.writes(1, timing.of(2), signal);
      await allEnded([sleep(live.cluster.clock, timing.of(1), signal), serving]);
      this.#isStalled = !(await serving);
      return;
    }
    const isExpected =
      failovers === undefined &&
      faults.hasQuorum &&
      !faults.onlySlowDown &&
      !this.#unmet.has('shard');
    const past = this.#past;
    const demand = isExpected ? demandOf(timing.expectation, past) : 'optional';
    const usualMs = isExpected ? timing.patienceMs : timing.of(failovers ?? USUAL_FAILOVERS);
    const leastMs = fullLimit ? timing.withinMs : 0;
    const optionalMs = faults.remaining.length === 0 ? 0 : Math.max(usualMs, leastMs);
    const limitMs = demand === 'optional' ? optionalMs : timing.provenWithinMs + faults.slowMs;
    const since = live.cluster.clock.now();
    if ((await this.#awaitLeader(limitMs, signal)) || signal.aborted) return;
    // A futile wait ends before its limit.
    this.#recordNoTakeover(Math.min(limitMs, Math.round((live.cluster.clock.now() - since) / 1e6)));
    // The nodes may have shown during the wait that they hold elections.
    const isRequired = demand !== 'optional' && timing.expectation.source !== 'unpromised';
    const isIsolated = !this.#hasHealed && faults.active.every(({ name }) => name === 'isolate');
    const soleVoter =
      isRequired && isIsolated && live.recovery !== null
        ? leaderServingAlone(run, live, faults.disabledAt, live.cluster.clock.now())
        : null;
    if (soleVoter !== null && this.settleMs === undefined) {
      this.settleMs = PROMOTION_MS;
      if (await this.#repeatFaults(PROMOTION_MS, signal)) return this.#awaitFailover(step, signal);
    }
    this.#isStalled = true;
    if (isUnneeded) return;
    const miss: FailoverMiss = {
      ...{ expected: 'new-leader', demand: isRequired ? 'required' : 'awaited' },
      ...(past.hasHealed && past.hasFailedOver && { isLater: true }),
      ...(soleVoter !== null && { soleVoter }),
    };
    if (demand !== 'optional') this.#record({ isServed: false }, miss);
    if (isPremise) this.#unmet.add('failover');
    this.lacksFailover ||= failovers === undefined && this.obstacle === null;
  }

  /** Resolves to whether an available node leads, and a write succeeded. */
  async #awaitLeader(limitMs: number, signal: AbortSignal): Promise<boolean> {
    const { live, cast, faults, waits, timing } = this.#parts;
    const hadLeader = faults.leader !== null;
    if (!(await waits.writes(1, limitMs, signal, true))) return false;
    const { leader } = faults;
    if (leader !== null) cast.noteLeader(leader);
    if (leader !== null && !cast.nodesOf('leader').includes(leader))
      this.#record({ isServed: true });
    if (!hadLeader && !this.#isRacing)
      timing.noteFailover((live.cluster.clock.now() - faults.disabledAt) / 1e6);
    return true;
  }

  /**
   * Only this node gets the leader's last writes, and the next quorum must include it. An election that
   * prefers the most recent log then has to choose it.
   */
  async #promote(node: NodeId | undefined, signal: AbortSignal): Promise<void> {
    const { live, scope, faults, waits, timing } = this.#parts;
    if (node === undefined || timing.expectation.kind !== 'new-leader') return;
    if (!scope.knowsFollowers) {
      if (!this.#hasRaced) this.#unmet.add('shard');
      return;
    }
    const mayGoOn = (): boolean => !signal.aborted && this.obstacle === null && !waits.isFutile();
    for (let attempt = 0; attempt < this.#promotionAttempts && faults.leader !== node; attempt++) {
      if (attempt > 0) await this.perform([], signal);
      if (this.#isSettling) await timing.settle(signal);
      // A returning node may start an election only now.
      await waits.writes(1, timing.of(PROMOTION.electionFailovers), signal, true);
      const { leader, remainingVoters } = faults;
      if (leader === null || leader === node || !mayGoOn()) break;
      const rest = remainingVoters.filter((each) => each !== leader && each !== node);
      await faults.inject({ name: 'isolate', nodes: [leader], peers: rest });
      await sleep(live.cluster.clock, timing.brief(PROMOTION.leadFailovers), signal);
      if (!mayGoOn()) return;
      const spare = rest.slice(scope.quorum - 1);
      await faults.inject({ name: 'isolate', nodes: [leader, ...spare] });
      await this.#awaitLeader(timing.of(PROMOTION.electionFailovers), signal);
      if (!timing.hasFailedOver) break;
    }
    this.isPromoted = faults.leader === node;
    if (!this.isPromoted && !this.#hasRaced) this.#unmet.add('promotion');
    await waits.writes(OPERATIONS, timing.writesMs, signal);
  }
}

function awaits(step: ScenarioStep | undefined, condition: AwaitStep['await']): boolean {
  return step !== undefined && 'await' in step && step.await === condition;
}

function stopsAtOnce(step: ScenarioStep): boolean {
  return 'inject' in step && stepFaultRecords[step.inject].stops === true && !step.inTurn;
}

/** Consecutive injections form a group, and so do consecutive healings. */
function grouped(steps: readonly ScenarioStep[]): readonly (readonly ScenarioStep[])[] {
  const groups: ScenarioStep[][] = [];
  for (const step of steps) {
    const last = groups.at(-1);
    const joins = ['inject', 'heal'].some((kind) => kind in step && kind in (last?.[0] ?? {}));
    if (joins) last?.push(step);
    else groups.push([step]);
  }
  return groups;
}
