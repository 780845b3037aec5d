// Performs the rounds of churn. Each of their faults is an ordinary, recorded one.

import { isCrashLoop } from '../../../../checkers/crash-loop.ts';
import { ROUNDS_MIN } from '../../../../nemeses/scenario/churn/draw-rounds.ts';
import { stepFaultRecords } from '../../../../nemeses/scenario/step-faults.ts';
import { hook } from '../../../base/hook.ts';
import { allEnded } from '../../../faults/control/pacing.ts';
import type { ChurnRecord, ChurnRound, RoundAbsence } from '../../../faults/vocabulary/churn.ts';
import type { NodeId } from '../../../node/types.ts';
import { minorityOf } from '../../../system/quorum.ts';
import { unexplainedElection } from '../../../verdict/untested/churn.ts';
import { warn } from '../../judging/warnings.ts';
import { coreOf } from '../../parts.ts';
import { isKnownInvalid } from '../../stages/known-violation.ts';
import type { ScenarioFault } from '../scenario-faults.ts';
import type { StepParts } from '../step-parts.ts';
import { ElectionWatch } from './election-watch.ts';
import { awaitMajority } from './majority-service.ts';

/** All in failovers. */
const WAITS = {
  /** Some requests reach a node between two of its crashes, or during a stall. */
  requests: 0.1,
  /** An election, and part of a second one. After that, slow syncs and lossy links may be preventing it. */
  election: 2,
  /** A node that has just returned may still cause an election. Then any failure detector fires. */
  idle: { settling: 0.5, watched: 1.5 },
};

interface RoundCast {
  readonly leader: NodeId;
  readonly follower: NodeId;
  readonly leaving: readonly NodeId[];
  /** Neither leaving nor away. */
  readonly staying: readonly NodeId[];
}

export class Rounds {
  readonly elections = new ElectionWatch();
  /** Set if promised operations did not succeed, but the history cannot prove a violation. */
  lacksService = false;
  readonly #parts: StepParts;
  /** Heals all faults, and resolves to whether the cluster has recovered. */
  readonly #recover: (signal: AbortSignal) => Promise<boolean>;
  readonly #counts = { rounds: 0, elections: 0, served: 0 };
  #endsAt: number | undefined;
  /** Set once a crash loop has ended by itself, as when a lease expires. Later rounds then sit it out. */
  #loopsEnd = false;
  /** The winner of the election that has just ended. The statuses may not show it yet. */
  #winner: NodeId | null = null;

  constructor(parts: StepParts, recover: (signal: AbortSignal) => Promise<boolean>) {
    this.#parts = parts;
    this.#recover = recover;
  }

  get record(): ChurnRecord | undefined {
    const electionEvent = this.elections.event;
    if (this.#counts.rounds === 0) return undefined;
    const { spec, dependencies } = this.#parts.run;
    return {
      ...this.#counts,
      ...(electionEvent !== undefined && { electionEvent }),
      ...(coreOf(dependencies.system, spec) !== 'all' && { requiresProgress: true }),
    };
  }

  /** After a failure, further faults would only hide its cause. */
  get #isOver(): boolean {
    const { run, live } = this.#parts;
    const isLate = live.cluster.clock.now() > (this.#endsAt ?? Number.POSITIVE_INFINITY);
    if (isLate && this.#counts.rounds >= ROUNDS_MIN) return true;
    return (
      run.liveness !== null || this.lacksService || this.#isBroken || isKnownInvalid(run, live)
    );
  }

  async perform(round: ChurnRound, signal: AbortSignal): Promise<void> {
    const { live, waits, churnMs = Number.POSITIVE_INFINITY } = this.#parts;
    if (this.#counts.rounds > 0 && this.#isOver) return;
    this.#endsAt ??= live.cluster.clock.now() + churnMs * 1e6;
    this.#counts.rounds++;
    if (!(await this.#open(round, signal))) return;
    const { isFutile } = waits;
    let isLooping = false;
    hook(waits, 'isFutile', () => {
      isLooping ||= this.#hasCrashLoop;
      return isLooping || this.#isBroken;
    });
    try {
      await this.#play(round, signal);
    } finally {
      waits.isFutile = isFutile;
    }
    if (!isLooping) return;
    // The node gets the time that it has after any scenario. If it returns, the round is repeated.
    this.#loopsEnd = await this.#recover(signal);
    this.#winner = null;
    if (this.#loopsEnd) await this.#play(round, signal);
  }

  /** The rounds rely on the nodes that they have restarted, so they would wait in vain. */
  get #hasCrashLoop(): boolean {
    const { unstable } = this.#parts.live.supervisor;
    return !this.#loopsEnd && unstable !== null && isCrashLoop(unstable.exits);
  }

  async #play(round: ChurnRound, signal: AbortSignal): Promise<void> {
    const { faults, waits, timing } = this.#parts;
    const { follower } = this.#cast(round);
    for (const crash of round.followerCrashes ?? []) {
      await waits.time(timing.brief(WAITS.requests), signal);
      if (signal.aborted || waits.isFutile()) return;
      const earlier = faults.active;
      await this.#inject(crash.inject, [follower], crash);
      await faults.heal((fault) => !earlier.includes(fault));
      this.#winner = null;
    }
    if (signal.aborted || waits.isFutile()) return;
    const cast = this.#cast(round);
    await this.#swap(round, cast, signal);
    if (round.leave !== undefined) await this.#awaitReaction(round.leave, cast, signal);
    await this.#serve(round, signal);
  }

  /** A further restart would hide that a node has exited, which the run must report. */
  get #isBroken(): boolean {
    return this.#parts.live.exits.hasAbandonedNode;
  }

  /** False if the cluster has not recovered. */
  async #open({ after }: ChurnRound, signal: AbortSignal): Promise<boolean> {
    if (after === undefined) return true;
    this.#winner = null;
    if (after === 'healing') await this.#heal(this.#parts.faults.active);
    else if (!(await this.#recover(signal))) return false;
    if (after === 'idle') await this.#idle(signal);
    return true;
  }

  async #idle(signal: AbortSignal): Promise<void> {
    const { run, live, scope, waits, timing } = this.#parts;
    const { leadership } = live.reactions;
    await waits.idle(timing.of(WAITS.idle.settling), signal);
    const before = leadership.elections;
    await waits.idle(timing.of(WAITS.idle.watched), signal);
    const { elections, lastElected } = leadership;
    // A simulation profile may lose heartbeats.
    if (scope.hasLeader && run.spec.profile === null && lastElected !== null && elections > before)
      warn(run, unexplainedElection(lastElected, live.cluster.clock.now() / 1e6));
  }

  #cast({ turn = 0, leave }: ChurnRound): RoundCast {
    const { scope, faults } = this.#parts;
    const { voters } = scope;
    const known = scope.hasLeader ? (this.#winner ?? faults.latestLeader) : null;
    const leader = known ?? (voters[turn % voters.length] as NodeId);
    const rest = voters.filter((node) => node !== leader);
    const shift = Math.floor(turn / voters.length) % Math.max(1, rest.length);
    const followers = [...rest.slice(shift), ...rest.slice(0, shift)];
    // A minority of followers differs from the last one, so that the majority needs the returning nodes.
    const isPresent = (node: NodeId): boolean => faults.remaining.includes(node);
    const present = followers.toSorted((a, b) => Number(isPresent(b)) - Number(isPresent(a)));
    const order = leave?.on === 'minority' ? [...present, leader] : [leader, ...followers];
    const leaving = leave === undefined ? [] : order.slice(0, minorityOf(voters.length));
    const staying = faults.remainingVoters.filter((node) => !leaving.includes(node));
    return { leader, follower: present[0] ?? leader, leaving, staying };
  }

  /** The new minority leaves before the previous one returns, so that it cannot repair that one. */
  async #swap(round: ChurnRound, cast: RoundCast, signal: AbortSignal): Promise<void> {
    const { scope, faults, waits, timing, transfers } = this.#parts;
    const { stall, transfer, voterCrash, leave, slowSyncs, lossy, turn = 0 } = round;
    if (stall !== undefined) {
      await this.#inject('stall-disk', cast[stall.on], {
        lengthMs: timing.slowdownMs(stall.failovers),
      });
      await waits.time(timing.brief(WAITS.requests), signal);
    }
    // It may take until the next election.
    if (transfer !== undefined) void transfers.start(transfer, cast.leader);
    if (voterCrash !== undefined) await this.#inject(voterCrash.inject, cast.staying, voterCrash);
    // Only a sender that still runs can show that its packets were dropped.
    await faults.heal(
      ({ name, nodes }) =>
        name === 'cut-outbound' && nodes.every((node) => cast.leaving.includes(node)),
    );
    const ending = faults.active;
    this.elections.begin();
    this.#winner = null;
    if (leave !== undefined) await this.#inject(leave.inject, cast.leaving, leave);
    // A node that restarts at once would otherwise seem to have kept its role.
    if (leave?.returns && scope.hasLeader) await this.#parts.live.monitor.poll();
    const returning = leave?.returns ? faults.active : ending;
    const remaining = scope.voters.filter((node) => !cast.leaving.includes(node));
    // All but one of them, so that the nodes have different speeds. It must precede their first syncs.
    const slow = remaining.filter((_, index) => index !== turn % (remaining.length + 1));
    await this.#heal(returning, async () => {
      if (slowSyncs !== undefined)
        await this.#inject('stall-disk', slow, { lengthMs: timing.slowdownMs(slowSyncs) });
    });
    if (lossy) await allEnded(remaining.map((node) => this.#inject('lose-packets', [node], {})));
  }

  /** Waits for the next leader. It gives up when a correct cluster need not elect one. */
  async #awaitReaction(leave: RoundAbsence, cast: RoundCast, signal: AbortSignal): Promise<void> {
    const { scope, faults, waits, timing } = this.#parts;
    const { kind, source } = timing.expectation;
    if (!scope.hasLeader || kind !== 'new-leader') return;
    // The sweep's first scenario has already waited in vain.
    if (source === 'unpromised' && !timing.hasFailedOver) return;
    const { disables, mayPreventFailover } = stepFaultRecords[leave.inject];
    const winner = (): NodeId | null =>
      faults.remaining.find((node) => node === this.elections.winner) ?? faults.electedLeader;
    const isOver = (): boolean => winner() !== null || waits.isFutile();
    if (!(await waits.election(timing.of(WAITS.election), signal, isOver)) && !mayPreventFailover) {
      await this.#heal(faults.active.filter(({ name }) => !stepFaultRecords[name].disables));
      if (faults.hasQuorum && !(await waits.election(timing.patienceMs, signal, isOver)))
        await this.#requireService(timing.writesMs, signal);
    }
    this.#winner = winner();
    if (this.#winner === null || !disables || !cast.leaving.includes(cast.leader)) return;
    this.#counts.elections++;
    if (this.#winner !== this.elections.winner) this.elections.confirm(this.#winner);
  }

  async #serve({ writes, hold, progress }: ChurnRound, signal: AbortSignal): Promise<void> {
    const { run, waits, timing } = this.#parts;
    if (run.liveness !== null || this.lacksService || waits.isFutile()) return;
    if (writes !== undefined) {
      waits.hurry();
      await waits.writes(writes, timing.writesMs, signal);
      waits.resumeLoad();
    }
    if (hold !== undefined)
      await waits.time(hold < 1 ? timing.brief(hold) : timing.of(hold), signal);
    if (progress) await this.#requireService(timing.patienceMs, signal);
    if ((writes ?? hold ?? progress) !== undefined) this.#winner = null;
  }

  async #requireService(patienceMs: number, signal: AbortSignal): Promise<void> {
    if (this.#parts.waits.isFutile() || signal.aborted) return;
    const outcome = await awaitMajority(this.#parts, patienceMs, signal);
    if (outcome === 'served') this.#counts.served++;
    this.lacksService ||= outcome === 'unproven';
  }

  /** A node without a volume has no sync to crash in or to delay, so it is only killed. */
  async #inject(
    name: ScenarioFault['name'],
    nodes: readonly NodeId[],
    fields: Pick<ScenarioFault, 'sync' | 'unsynced' | 'lengthMs'>,
  ): Promise<void> {
    const { live, faults, waits } = this.#parts;
    const { needsStorage, stops } = stepFaultRecords[name];
    const stored = (needsStorage && live.cluster.disks?.withVolumes?.()) || nodes;
    const others = nodes.filter((node) => !stored.includes(node));
    const { sync, unsynced, lengthMs } = fields;
    const fault = {
      name,
      mayMiss: true,
      // Only the minority that leaves is described by its role.
      isUrgent: !('on' in fields),
      ...(sync && { sync }),
      ...(unsynced && { unsynced }),
      ...(lengthMs && { lengthMs }),
    };
    if (stops) waits.hurry();
    await faults.inject({ ...fault, nodes: nodes.filter((node) => stored.includes(node)) });
    if (stops) await faults.inject({ name: 'kill', nodes: others, mayMiss: true });
    waits.resumeLoad();
  }

  /** Nodes return before links, because only a running node can show that its link was cut. */
  async #heal(ending: readonly ScenarioFault[], beforeReturn?: () => Promise<void>): Promise<void> {
    const { faults } = this.#parts;
    const healAll = (matches: (fault: ScenarioFault) => boolean): Promise<void> =>
      faults.heal((fault) => ending.includes(fault) && matches(fault));
    await healAll(({ name }) => stepFaultRecords[name].hasLength === true);
    await beforeReturn?.();
    await healAll(({ name }) => !stepFaultRecords[name].hasPeers);
    await healAll(() => true);
  }
}
