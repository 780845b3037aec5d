// Decides how many turns a scenario takes, and keeps track of them.

import { scenarioNamed, suits } from '../../../nemeses/scenario/catalog.ts';
import { isChurn } from '../../../nemeses/scenario/churn/entry.ts';
import { hasTarget } from '../../../nemeses/scenario/targets.ts';
import type { ScenarioRecord } from '../../faults/vocabulary/scenario.ts';
import { keyOf } from '../../run/points/selection.ts';
import { votersOf } from '../../system/cluster-map.ts';
import { includesCore, isScenarioLevel } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import { hasLeaderIn, isLeaderless, mainGroup, otherGroupOf } from './cluster-groups.ts';
import type { EventFault, EventTask } from './event-runs.ts';
import { isMoment } from './gate-moments.ts';
import { isWholeScenario } from './scenario-points.ts';

/** In `core`, a scenario runs on this many clusters, because an event must recur to be learned. */
const TURNS = 2;

/** How often a scenario must pass: with each of its workloads, and with each of its targets. */
export function turnsOf(state: SweepState, name: string): number {
  return Math.max(turnsOfTargets(state, name), state.cluster?.workloads?.[name]?.length ?? 1);
}

/** If any voter could be the leader, each takes a turn. */
function turnsOfTargets({ cluster, sweep }: SweepState, name: string): number {
  // Its rounds target every node, and show no events.
  if (isChurn(name)) return 1;
  const scenario = scenarioNamed(name);
  const group = otherGroupOf(cluster?.map, name) ?? mainGroup(cluster?.map, sweep.planned.spec);
  const turns = hasLeaderIn(cluster, name) ? 1 : votersOf(group).length;
  if (hasTarget(name)) return scenario?.isRehearsal ? turns : 1;
  if (!isScenarioLevel(sweep.selection)) return Math.max(TURNS, turns);
  return scenario && suits(scenario, 'known') && !isLeaderless(cluster) ? turns : 1;
}

/** Any other fault than a scenario has a single turn. */
export function turnKeyOf(task: EventTask): string {
  return task.point.phase === 'scenario' ? `${keyOf(task)} ${task.turn}` : keyOf(task);
}

interface FinishedTurn {
  readonly record: ScenarioRecord;
  readonly run: string;
}

export class Turns {
  readonly #state: SweepState;
  /** By fault, its turns in the runs that have yet to be assessed. */
  readonly #claimed = new Map<string, readonly number[]>();
  /**
   * By scenario and turn, those that have finished before an earlier one. The cluster's facts get them
   * in order, because a resumed sweep continues after a count, and a sighting's position is its turn.
   */
  readonly #ahead = new Map<string, Map<number, FinishedTurn>>();
  /** By turn, why it had nothing to act on. It stays ahead, so that a resumed sweep repeats it. */
  readonly #skipped = new Map<string, string>();

  constructor(state: SweepState) {
    this.#state = state;
  }

  /** A gate needs all turns. In `core`, the first decides on the second, and a simulation never waits. */
  areParallel({ point }: EventFault): boolean {
    const { selection, runtime } = this.#state.sweep;
    return point.phase === 'scenario' && isScenarioLevel(selection) && runtime.name !== 'sim';
  }

  /** The faults in progress, of which another turn may begin. */
  get begun(): readonly string[] {
    return [...this.#claimed.keys()].filter(
      (key) => this.#state.ledger.statusOf(key) === undefined,
    );
  }

  /** In ascending order. Empty for any other fault than a scenario. */
  unfinished({ point: { phase, scenario } }: EventFault): readonly number[] {
    if (phase !== 'scenario') return [];
    const first = this.#passed(scenario);
    const length = Math.max(1, turnsOf(this.#state, scenario) - first);
    return Array.from({ length }, (_, index) => first + index).filter(
      (turn) => !this.#ahead.get(scenario)?.has(turn),
    );
  }

  /** The turns that may begin now. */
  open(fault: EventFault): readonly number[] {
    const claimed = this.#claimed.get(keyOf(fault)) ?? [];
    if (this.areParallel(fault))
      return this.unfinished(fault).filter((turn) => !claimed.includes(turn));
    return claimed.length > 0 ? [] : [fault.point.turn ?? this.#passed(fault.point.scenario)];
  }

  claim(task: EventTask): void {
    const key = keyOf(task);
    this.#claimed.set(key, [...(this.#claimed.get(key) ?? []), task.turn]);
    this.#state.ledger.claimed.add(key);
  }

  release(task: EventTask): void {
    const key = keyOf(task);
    const others = this.#claimed.get(key)?.filter((turn) => turn !== task.turn) ?? [];
    if (others.length > 0) {
      this.#claimed.set(key, others);
      return;
    }
    this.#claimed.delete(key);
    this.#state.ledger.claimed.delete(key);
  }

  /**
   * Why a scenario is not reached after this turn. With a leader, its turns are repetitions, so one of
   * them suffices. Without one, each turn targets another node, so all are needed.
   */
  whyUnreached({ point }: EventTask, record: ScenarioRecord | undefined): string | undefined {
    const reason = isWholeScenario(point) ? record?.unmet?.reason : undefined;
    if (point.phase !== 'scenario') return reason;
    const { scenario } = point;
    const reasons = [
      ...(this.#passed(scenario) > 0 ? [this.#state.cluster?.unreached?.[scenario]] : []),
      ...[...(this.#ahead.get(scenario)?.values() ?? [])].map((each) => each.record.unmet?.reason),
      reason,
    ];
    if (point.hasNoRoles) return reasons.find(Boolean);
    return reasons.every(Boolean) ? reason : undefined;
  }

  /** Call it before `finish`. */
  skip(task: EventTask, reason: string): void {
    this.#skipped.set(turnKeyOf(task), reason);
  }

  /** Undefined unless a turn of this task's scenario was skipped. */
  whySkipped(task: EventTask): string | undefined {
    return [...(this.#ahead.get(task.point.scenario)?.keys() ?? [])]
      .map((turn) => this.#skipped.get(turnKeyOf({ ...task, turn })))
      .find((reason) => reason !== undefined);
  }

  finish(task: EventTask, record: ScenarioRecord, run: string): void {
    const { scenario } = task.point;
    const reason = this.whyUnreached(task, record);
    const ahead = this.#ahead.get(scenario) ?? new Map<number, FinishedTurn>();
    this.#ahead.set(scenario, ahead.set(task.turn, { record, run }));
    for (let turn = this.#passed(scenario); ahead.has(turn); turn++) {
      if (this.#skipped.has(turnKeyOf({ ...task, turn }))) return;
      this.#store(scenario, turn, ahead.get(turn) as FinishedTurn, reason);
      ahead.delete(turn);
    }
  }

  #passed(scenario: string): number {
    return this.#state.cluster?.turns[scenario] ?? 0;
  }

  #store(scenario: string, turn: number, { record, run }: FinishedTurn, reason?: string): void {
    const state = this.#state;
    const { cluster } = state;
    if (cluster === undefined) return;
    const { sightings, turns, unreached: { [scenario]: _, ...others } = {} } = cluster;
    const { events } = record;
    const kept = includesCore(state.sweep.selection) ? events : events.filter(isMoment);
    state.cluster = {
      ...cluster,
      isLearned: false,
      unreached: reason === undefined ? others : { ...others, [scenario]: reason },
      turns: { ...turns, [scenario]: turn + 1 },
      // The roles of events are those of the main group.
      sightings: hasTarget(scenario)
        ? sightings
        : sightings && {
            ...sightings,
            [scenario]: [...(sightings[scenario] ?? []), kept.map((each) => ({ ...each, run }))],
          },
    };
  }
}
