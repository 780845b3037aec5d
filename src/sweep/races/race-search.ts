// Confirms the race that showed a violation, and then replaces it with the narrowest reliable one.

import { idsOfRun } from '../../run/findings/findings.ts';
import type { Attempt, EventTask } from '../events/event-runs.ts';
import type { SweepState } from '../state.ts';
import type { SweepViolation } from '../types.ts';
import type { TriggerFacts } from '../violations.ts';
import { narrowRace } from './narrow-race.ts';
import { raceOf } from './race-points.ts';

/** For one id. A violation that three different races show only rarely is probably not caused by them. */
const SEARCHES_MAX = 3;

export interface RaceTrials {
  /** The failed attempts of the sweep. The list grows. */
  readonly failed: readonly Attempt[];
  /** By id, the searches in progress. */
  readonly active: Map<string, Attempt>;
  /** Runs the task on a fresh cluster. Null unless it shows this id. */
  attempt(task: EventTask, id: string): Promise<Attempt | null>;
  confirm(known: SweepViolation, attempt: Attempt): Promise<TriggerFacts>;
}

export class RaceSearch {
  readonly #state: SweepState;
  readonly #trials: RaceTrials;
  /** By id, the points whose races have been examined. */
  readonly #searched = new Map<string, Set<string>>();

  constructor(state: SweepState, trials: RaceTrials) {
    this.#state = state;
    this.#trials = trials;
  }

  /** Examines the races that have shown this id, until one of them is reliable. */
  async examine(id: string): Promise<void> {
    const state = this.#state;
    const { failed, active } = this.#trials;
    const searched = this.#searched.get(id) ?? new Set();
    this.#searched.set(id, searched);
    while (searched.size < SEARCHES_MAX) {
      const known = state.violations.ofCluster(id) as SweepViolation;
      const first = failed.find(
        ({ task: { point }, run }) =>
          point.race && !searched.has(point.id) && idsOfRun(run.results).includes(id),
      );
      const isDone = state.hasEnded ? known.recurrence : known.isSimplest && isReliable(known);
      if (first === undefined || isDone || needsNoRace(known)) return;
      searched.add(first.task.point.id);
      active.set(id, first);
      await this.#search(id, known, first).finally(() => active.delete(id));
    }
  }

  async #search(id: string, known: SweepViolation, first: Attempt): Promise<void> {
    const state = this.#state;
    const { attempt, confirm } = this.#trials;
    // The sweep may end during the narrowing, and halving a rare violation would follow chance.
    let best = { run: first.run, facts: await confirm(known, first) };
    if (isReliable(best.facts)) {
      const { task } = first;
      const chain = await narrowRace(first, (race) =>
        attempt({ ...task, point: { ...task.point, race } }, id),
      );
      for (const narrower of chain.toReversed()) {
        const facts = await confirm(known, narrower);
        if (!isReliable(facts)) continue;
        best = { run: narrower.run, facts };
        break;
      }
    } else if (known.recurrence) return;
    const facts = { ...best.facts, isSimplest: !state.hasEnded };
    state.announce([state.violations.setTrigger(id, best.run, facts)]);
  }
}

/** A race replaces a simpler trigger only if that one was repeated, and did not fail again. */
function needsNoRace(known: SweepViolation): boolean {
  if (known.faults.some(({ point }) => raceOf(point))) return false;
  return known.recurrence === undefined || isReliable(known);
}

/** Whether the violation has recurred at all. The first run counts as one of its failures. */
function isReliable({ recurrence }: TriggerFacts): boolean {
  return (recurrence?.failed ?? 0) > 1;
}
