// Follows the numbers of single rows through an episode, to separate a request's writes from later ones.

import {
  type Episode,
  faultOf,
  latestChanges,
  type Model,
  readingsOf,
  responsesIn,
} from './episodes.ts';
import { effectOf, type Move, moveFact, movesIn, rounded } from './facts.ts';
import type { Facts, Reading } from './reading.ts';

/** Returns the step of one row at a reading. */
export type StepAt = (reading: Reading, effect: string, row: string) => number;

export const observedStep: StepAt = ({ steps }, effect, row) => steps?.[effect]?.[row] ?? 0;

/** The columns in which a request without a fault moves every changed row by a known step. */
export function movedColumns({ once: { stable } }: Model): readonly string[] {
  const moves = movesIn(stable);
  const rowsWithStep = (effect: string): number =>
    moves.reduce((sum, move) => sum + (move.effect === effect ? move.rows : 0), 0);
  return [...new Set(moves.map(({ effect }) => effect))].filter(
    (effect) => rowsWithStep(effect) === stable[effect],
  );
}

export function usualMoves({ once }: Model, effect: string): readonly Move[] {
  return movesIn(once.stable).filter((move) => move.effect === effect);
}

/** The rows whose number had moved at any of these readings. */
export function rowsIn(readings: readonly Reading[], effect: string): readonly string[] {
  return [...new Set(readings.flatMap(({ steps }) => Object.keys(steps?.[effect] ?? {})))];
}

/** Whether the fault keeps a request open for seconds, so that jobs run before its first reading. */
export function isSlow(trial: Episode): boolean {
  return ['late-reply', 'kill'].includes(faultOf(trial)?.effect ?? '');
}

/** Counts only the changes between a sending of the request and the reading that follows it. */
export function stepsDuringRequests({ readings }: Episode): StepAt {
  const observed = readings.filter(({ steps }) => steps !== undefined);
  return (reading, effect, row) => {
    let [total, previous] = [0, 0];
    for (const each of observed.slice(0, observed.indexOf(reading) + 1)) {
      const step = observedStep(each, effect, row);
      if (each.stage !== 'late') total += step - previous;
      previous = step;
    }
    return rounded(total);
  };
}

/**
 * The steps that the request itself made. If a job may have run while the request was open, this
 * is an estimate: the nearest multiple of a usual step that its writes can account for.
 */
export function ownSteps(trial: Episode, model: Model): StepAt {
  const during = stepsDuringRequests(trial);
  const [first] = readingsOf(trial, 'first');
  // A retry may follow a pause. Twins repeat their writes too, but at the same time.
  const isRetried =
    readingsOf(trial, 'repeat').length > 0 ||
    (first?.hasRepeatedWrite === true && faultOf(trial)?.effect !== 'hold');
  const most = responsesIn(trial).length + Number(first?.hasRepeatedWrite === true);
  return (reading, effect, row) => {
    const step = during(reading, effect, row);
    const moves = usualMoves(model, effect);
    const hasOtherRows = (first?.facts?.[effect] ?? 0) > (model.once.stable[effect] ?? 0);
    if (!isSlow(trial) && !isRetried && !hasOtherRows) return step;
    if (moves.some((move) => step === rounded(2 * move.step))) return step;
    const multiples = moves.map(
      (move) => Math.min(most, Math.max(0, Math.round(step / move.step))) * move.step,
    );
    const [nearest = step] = multiples.sort((a, b) => Math.abs(a - step) - Math.abs(b - step));
    return rounded(nearest);
  };
}

/** Whether both give the same steps at the trial's last reading. */
export function agree(trial: Episode, columns: readonly string[], a: StepAt, b: StepAt): boolean {
  const latest = latestChanges(trial) as Reading;
  return columns.every((effect) =>
    rowsIn(trial.readings, effect).every(
      (row) => a(latest, effect, row) === b(latest, effect, row),
    ),
  );
}

/** Whether something other than the request seems to have moved the numbers that it moves. */
export function hasForeignSteps(trial: Episode, model: Model): boolean {
  return !agree(trial, movedColumns(model), observedStep, ownSteps(trial, model));
}

/** The trial as if these columns had moved by other steps. */
export function withSteps(trial: Episode, columns: readonly string[], stepAt: StepAt): Episode {
  const factsAt = (reading: Reading): Facts => {
    const kept = Object.entries(reading.facts ?? {});
    const facts = Object.fromEntries(kept.filter(([fact]) => !columns.includes(effectOf(fact))));
    for (const effect of columns) {
      for (const row of rowsIn(trial.readings, effect)) {
        const step = stepAt(reading, effect, row);
        if (step === 0) continue;
        for (const fact of [effect, moveFact(effect, step)]) facts[fact] = (facts[fact] ?? 0) + 1;
      }
    }
    return facts;
  };
  const readings = trial.readings.map((each) =>
    each.steps === undefined ? each : { ...each, facts: factsAt(each) },
  );
  return { ...trial, readings };
}
