// Performs the steps of one scenario.

import { majorityOf } from '../../../nemeses/parts/targets.ts';
import { sleep } from '../../base/clock.ts';
import { allEnded } from '../../faults/control/pacing.ts';
import type { AwaitStep, ScenarioStep } from '../../faults/vocabulary/scenario.ts';
import type { NodeId } from '../../node/types.ts';
import type { LiveRun } from '../live-run.ts';
import type { Doubt } from '../types.ts';
import type { Cast } from './cast.ts';
import type { FailoverTiming } from './failover-timing.ts';
import type { ScenarioFaults } from './scenario-faults.ts';
import type { Waits } from './waits.ts';

/** Enough to change every key that is in use, and for reads to follow. */
const WRITES = 15;
const PROMOTION = { attempts: 2, leadFailovers: 0.12, electionFailovers: 4 };

export interface StepParts {
  readonly live: LiveRun;
  readonly cast: Cast;
  readonly faults: ScenarioFaults;
  readonly waits: Waits;
  readonly timing: FailoverTiming;
}

export class Steps {
  /** Why the remaining steps would test nothing. */
  obstacle: Doubt | null = null;
  isPromoted: boolean | undefined;
  lacksFailover = false;
  readonly #parts: StepParts;

  constructor(parts: StepParts) {
    this.#parts = parts;
  }

  /** Ends with a recovery. After the signal, it only completes the injections and healings in progress. */
  async perform(steps: readonly ScenarioStep[], signal: AbortSignal): Promise<void> {
    for (const group of grouped([...steps, { heal: 'all' }, { await: 'recovery' }])) {
      if (signal.aborted || this.obstacle !== null) return;
      await allEnded(group.map((step) => this.#perform(step, signal)));
    }
  }

  #perform(step: ScenarioStep, signal: AbortSignal): Promise<unknown> {
    const { cast, faults } = this.#parts;
    if ('await' in step) return this.#await(step, signal);
    if ('promote' in step) return this.#promote(cast.nodesOf(step.promote)[0], signal);
    if ('heal' in step) {
      const { heal, only } = step;
      return faults.heal(
        ({ on, name }) => (heal === 'all' || heal === on) && name === (only ?? name),
      );
    }
    const { inject: name, on, from } = step;
    return faults.inject({ name, on, nodes: cast.nodesOf(on), peers: from && cast.nodesOf(from) });
  }

  #await({ await: condition, failovers }: AwaitStep, signal: AbortSignal): Promise<unknown> {
    const { live, waits, timing } = this.#parts;
    switch (condition) {
      case 'time':
        return sleep(live.cluster.clock, timing.of(failovers ?? 1), signal);
      case 'writes':
        return waits.writes(WRITES, timing.writesMs, signal);
      case 'snapshot':
        return waits.snapshot(signal);
      case 'recovery':
        return this.#awaitRecovery(signal);
      case 'failover':
        return this.#awaitFailover(failovers, signal);
    }
  }

  async #awaitRecovery(signal: AbortSignal): Promise<void> {
    if ((await this.#parts.waits.recovery(signal)) || signal.aborted) return;
    this.obstacle = { code: 'no-recovery', text: 'the cluster did not serve again' };
  }

  async #awaitFailover(failovers: number | undefined, signal: AbortSignal): Promise<void> {
    const { live, cast, faults, waits, timing } = this.#parts;
    const { clock } = live.cluster;
    if (!timing.hasLeader) {
      await allEnded([sleep(clock, timing.of(1), signal), waits.writes(1, timing.of(2), signal)]);
      return;
    }
    const hasQuorum = faults.available.length >= majorityOf(live.roster.members.length);
    const isExpected = failovers === undefined && hasQuorum;
    const isAwaited = isExpected && timing.awaitsFailover;
    const limitMs = isAwaited ? timing.withinMs : timing.of(failovers ?? 3);
    const hadLeader = faults.leader !== null;
    if (await waits.writes(1, limitMs, signal, true)) {
      if (faults.leader !== null) cast.noteLeader(faults.leader);
      if (!hadLeader) timing.noteFailover((clock.now() - faults.disabledAt) / 1e6);
    } else if (failovers === undefined && !signal.aborted) {
      if (isAwaited) this.obstacle = timing.reportMissingFailover();
      this.lacksFailover ||= this.obstacle === null;
    }
  }

  /**
   * Only this node gets the leader's last writes, and the next quorum must include it. An election that
   * prefers the most recent log then has to choose it.
   */
  async #promote(node: NodeId | undefined, signal: AbortSignal): Promise<void> {
    const { live, faults, waits, timing } = this.#parts;
    if (node === undefined || !timing.failsOver) return;
    const mayGoOn = (): boolean => !signal.aborted && this.obstacle === null;
    for (let attempt = 0; attempt < PROMOTION.attempts && faults.leader !== node; attempt++) {
      if (attempt > 0) await this.perform([], signal);
      // A returning node may start an election only now.
      await waits.writes(1, timing.of(PROMOTION.electionFailovers), signal, true);
      const { leader, available } = faults;
      if (leader === null || leader === node || !mayGoOn()) break;
      const rest = available.filter((each) => each !== leader && each !== node);
      await faults.inject({ name: 'isolate', nodes: [leader], peers: rest });
      await sleep(live.cluster.clock, timing.of(PROMOTION.leadFailovers), signal);
      if (!mayGoOn()) return;
      const spare = rest.slice(majorityOf(live.roster.members.length) - 1);
      await faults.inject({ name: 'isolate', nodes: [leader, ...spare] });
      await this.#awaitFailover(PROMOTION.electionFailovers, signal);
    }
    this.isPromoted = faults.leader === node;
    await waits.writes(WRITES, timing.writesMs, signal);
  }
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
