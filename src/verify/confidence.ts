// How many passing trials show that a finding is gone. The rate of the unfixed code is uncertain, so
// the chance that it passes them is averaged over a beta posterior with a uniform prior.

import type { Proportion } from '../base/proportion.ts';
import type { Measurement, Reproduction } from './types.ts';

/** Trials are not quite independent: the load of the machine changes the rate of a race. */
export const TRIALS_MIN = 3;
/** No budget suffices for more. */
const TRIALS_MAX = 1_000_000;
const UNMEASURED: Proportion = { hits: 0, of: 0 };

/** The first failing run is not part of it: that run was chosen because it failed. */
export function rateOf({ measurements, spec }: Reproduction): Proportion {
  const latest = measurements.findLast(({ source }) => source === 'verify');
  // Each verification simulates the same seeds, which must not count twice.
  const counted = measurements.filter(
    (each) => spec.runtime !== 'sim' || each.source !== 'verify' || each === latest,
  );
  // A partial fix before any verification or replay may have made the bug rarer.
  return counted
    .flatMap(({ source }, index) =>
      source === 'verify' || source === 'replay' ? sumOf(counted.slice(index)) : [],
    )
    .reduce((a, b) => (b.hits * a.of < a.hits * b.of ? b : a), sumOf(counted));
}

function sumOf(rates: readonly Proportion[]): Proportion {
  return {
    hits: rates.reduce((sum, { hits }) => sum + hits, 0),
    of: rates.reduce((sum, { of }) => sum + of, 0),
  };
}

/**
 * Whether nothing shows that the plan can reproduce the finding, because every attempt has failed. A
 * search picks its failure from thousands of seeds, and shrinking fits a script to one schedule. The
 * uniform prior would overrate such a plan by far, so it lacks a rate even without an attempt.
 */
export function lacksRate(reproduction: Reproduction): boolean {
  const { profile, script } = reproduction.spec;
  const { hits, of } = rateOf(reproduction);
  return hits === 0 && (of > 0 || profile !== null || script !== null);
}

/** A user may discard such a measurement, because `shrink` may have run after the fix. */
export function isFailedShrink({ source, hits }: Measurement): boolean {
  return source === 'shrink' && hits === 0;
}

/** The rate from which the number of trials and the confidence follow. */
export function assumedRate(reproduction: Reproduction, confidence: number): Proportion {
  // Further trials would not change the answer.
  if (lacksRate(reproduction) || reproduction.change?.misfit !== undefined) return UNMEASURED;
  const rate = rateOf(reproduction);
  // A rate that was measured on another cluster must not save any trial.
  const savesTrials = trialsFor(confidence, rate) < trialsFor(confidence, UNMEASURED);
  return reproduction.change !== undefined && savesTrials ? UNMEASURED : rate;
}

/** The chance that the unfixed code would have failed at least one of so many trials. */
export function confidenceAfter(passes: number, rate: Proportion): number {
  let missed = 1;
  for (let done = 0; done < passes; done++) missed *= chanceOfPass(done, rate);
  return 1 - missed;
}

export function trialsFor(confidence: number, rate: Proportion): number {
  // The factor absorbs rounding errors.
  const allowed = (1 - confidence) * (1 + 1e-9);
  let trials = 0;
  for (let missed = 1; missed > allowed && trials < TRIALS_MAX; trials++)
    missed *= chanceOfPass(trials, rate);
  return Math.max(TRIALS_MIN, trials);
}

/** The lowest rate that so many passes rule out, whatever the rate was before. */
export function excludedRate(passes: number, confidence: number): number {
  return 1 - (1 - confidence) ** (1 / passes);
}

/** Laplace's rule of succession. */
function chanceOfPass(earlierPasses: number, { hits, of }: Proportion): number {
  return (of - hits + earlierPasses + 1) / (of + earlierPasses + 2);
}
