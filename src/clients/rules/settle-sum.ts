// Waits for late effects of the setup on a sum. They would otherwise be attributed to the actions.

import type { Rule } from '../../../checkers/rules/rule.ts';
import { sumOf } from '../../../checkers/rules/sum.ts';
import { createRealClock, sleep } from '../../base/clock.ts';
import type { Json } from '../../base/json.ts';

/** Spans several readings, and outlasts the pause of a worker that polls once a second. */
const STABLE_MS = 2_000;
const PAUSE_MS = 500;

/** `isDeferred`: the setup has announced background work, which gets the rule's whole `within`. */
export async function settleSum(
  { condition, withinMs }: Rule,
  observe: () => Promise<{ readonly rows: readonly Json[] }>,
  isDeferred: boolean,
  signal: AbortSignal,
): Promise<void> {
  const clock = createRealClock();
  const total =
    condition.kind === 'sum' && condition.total !== 'unchanged' ? sumOf([condition.total]) : null;
  let previous: bigint | null = null;
  let changedAt = 0;
  while (!signal.aborted && clock.now() < withinMs * 1e6) {
    const reading = await observe().catch(() => null);
    const sum = reading && sumOf(reading.rows);
    if (sum === null || sum !== previous) changedAt = clock.now();
    previous = sum;
    const isStable = !isDeferred && clock.now() - changedAt >= STABLE_MS * 1e6;
    if (total === null ? isStable : sum === total) return;
    await sleep(clock, PAUSE_MS, signal);
  }
}
