// How far off the wall clock of a node is, by its own word (Cristian, "Probabilistic Clock
// Synchronization", 1989): it read its clock at some moment between question and answer.

import { type Clock, hostWallMs } from '../../base/clock.ts';
import type { ClockOffset } from '../abilities/clocks.ts';

/** Questions per measurement; the quickest one counts, because its uncertainty is the smallest. */
const PINGS = 5;
/** Both clocks are read in whole milliseconds. */
const RESOLUTION_MS = 1;

/**
 * `ask` gives milliseconds since the epoch, and anything else where the node does not answer: then
 * the result is null, unless it has answered before.
 */
export async function measureClock(
  clock: Clock,
  ask: () => Promise<unknown>,
  wallMs: () => number = hostWallMs,
): Promise<ClockOffset | null> {
  let best: ClockOffset | null = null;
  for (let i = 0; i < PINGS; i++) {
    const before = wallMs();
    const asked = clock.now();
    const wall = await ask();
    const after = wallMs();
    if (typeof wall !== 'number' || !Number.isFinite(wall)) return best;
    const uncertaintyMs = (after - before) / 2 + RESOLUTION_MS;
    if (best === null || uncertaintyMs < best.uncertaintyMs) {
      const time = (asked + clock.now()) / 2;
      best = { time, offsetMs: wall - (before + after) / 2, uncertaintyMs };
    }
  }
  return best;
}
