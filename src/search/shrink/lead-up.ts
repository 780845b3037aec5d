// A first pass for runs that take seconds each: guesses from the anomaly which operations and
// faults matter, where the other passes would need dozens of runs to find them.

import type { RunSpec } from '../../run/types.ts';
import type { Attempts } from './attempts.ts';
import { accusationIn, changed, type Observed } from './operation-passes.ts';
import { hasScenario, stepsOf, withSteps } from './size.ts';
import { endingAt } from './time-passes.ts';

/** How many of the operations before the anomaly to keep, besides those that it names. */
const LEAD_UPS = [1, 8, 32, Number.POSITIVE_INFINITY];

export async function keepLeadUp(
  attempts: Attempts,
  observe: (spec: RunSpec) => Promise<Observed | null>,
): Promise<void> {
  if (attempts.isOfLiveness) return;
  const { best } = attempts;
  const accusation = accusationIn(best, await observe(best));
  if (accusation === null) return;
  const { key, isAccused } = accusation;
  const steps = stepsOf(best).filter(
    (step) => key === undefined || step.key === key || isAccused(step),
  );
  const end = steps.findLastIndex(isAccused) + 1 || steps.length;
  const last = steps[end - 1];
  if (last === undefined) return;
  const endMs = last.final ? best.timeLimitMs : Math.ceil(last.at / 1e6 + best.operationTimeoutMs);
  const ended = (spec: RunSpec): RunSpec =>
    endMs < best.timeLimitMs && !hasScenario(best) ? endingAt(spec, endMs) : spec;
  const candidates = LEAD_UPS.map((count) =>
    withSteps(
      best,
      steps.slice(0, end).filter((step, index) => index >= end - count || isAccused(step)),
    ),
  );
  await attempts.take(changed([...candidates, withSteps(best, steps), best].map(ended), best));
}
