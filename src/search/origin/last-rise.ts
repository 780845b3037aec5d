// Finds the last rise of the failure curve. The curve is not monotonic: it rises at a dangerous
// fault, and falls again if the run survives that fault. Bisection could end at such a rise, so the
// search walks back from the violation, with few branches for as long as they all fail.

import { type Futures, isMost, type Moment, type Stretch } from './futures.ts';
import type { Stage } from './stages.ts';

/** Two adjacent moments. Most branches fail from the second one on, but not from the first. */
export async function lastRise(stages: readonly Stage[], futures: Futures): Promise<Stretch> {
  const momentAt = (place: number): Moment => (stages[place] as Stage).moment;
  const last = stages.length - 2;
  let low = last;
  for (; low > 0; low--) {
    const { moment, fault } = stages[low] as Stage;
    // The curve is usually lowest right before a fault.
    const { hits, of } = await futures.failing(moment, fault === null ? 2 : 1);
    if (hits < of && !isMost(await futures.look(moment))) break;
  }
  // The few branches of the next moment may have failed by chance.
  while (low < last && !isMost(await futures.look(momentAt(low + 1)))) low++;
  return [momentAt(low), momentAt(low + 1)];
}
