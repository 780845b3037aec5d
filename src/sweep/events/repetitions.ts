// Decides which scenarios of `core` need a second cluster after they have passed on the first.

import { scenarioNamed } from '../../../nemeses/scenario/catalog.ts';
import { keyOf } from '../../run/points/selection.ts';
import { isScenarioLevel } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import { hasLeaderIn } from './cluster-groups.ts';
import type { EventTask } from './event-runs.ts';
import { scenariosWithRareEvents } from './learn-events.ts';
import { namesOnlyScenarios } from './scenario-points.ts';

/** Until this share of the scenarios has passed, even the common events look rare. */
const KNOWN_SHARE_MIN = 0.75;

/** A bug may then depend on the winners, so a second turn is a new test, and a violation may not recur. */
export function hasSeveralElections(scenario: string): boolean {
  const steps = scenarioNamed(scenario)?.steps ?? [];
  return steps.filter((step) => 'await' in step && step.await === 'failover').length > 1;
}

export class Repetitions {
  readonly #state: SweepState;
  /** By key, the scenarios whose second turn would serve only to learn events. */
  readonly #optional = new Map<string, string>();

  constructor(state: SweepState) {
    this.#state = state;
  }

  /** Call it when a scenario has passed a turn other than its last. */
  propose(task: EventTask): void {
    const { cluster, sweep } = this.#state;
    const { scenario } = task.point;
    // In a gate, each turn has another target or another workload.
    if (isScenarioLevel(sweep.selection)) return;
    if (!hasLeaderIn(cluster, scenario) || namesOnlyScenarios(sweep.selection.only)) return;
    const steps = sweep.events?.scenarios.find(({ name }) => name === scenario)?.steps ?? [];
    // The events of a snapshot are rare, and its long scenario should not be repeated last.
    const hasSnapshot = steps.some((step) => 'await' in step && step.await === 'snapshot');
    if (!hasSeveralElections(scenario) && !hasSnapshot) this.#optional.set(keyOf(task), scenario);
  }

  /** A turn that has begun must pass. */
  begin(tasks: readonly EventTask[]): void {
    for (const task of tasks) this.#optional.delete(keyOf(task));
  }

  isPremature(task: EventTask): boolean {
    if (!this.#optional.has(keyOf(task))) return false;
    const { ledger, cluster } = this.#state;
    const { length } = ledger.trials.filter(
      ({ effect, level }) => effect === 'scenario' && level !== 'more-events',
    );
    return Object.keys(cluster?.turns ?? {}).length < KNOWN_SHARE_MIN * length;
  }

  /** Completes the scenarios whose events are all known from other scenarios. */
  dropNeedless(): void {
    const { cluster, decisions } = this.#state;
    const needed = scenariosWithRareEvents(cluster?.sightings ?? {});
    for (const [fault, scenario] of this.#optional) {
      if (needed.includes(scenario)) continue;
      this.#optional.delete(fault);
      const text = cluster?.unreached?.[scenario];
      decisions.apply([
        text === undefined ? { kind: 'pass', fault } : { kind: 'unmet', fault, text },
      ]);
    }
  }
}
