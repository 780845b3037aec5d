// The default budget of the level `scenarios`, and the line that announces it.

import { formatDuration, formatElapsed } from '../../base/duration.ts';
import { count, formatNumber } from '../../base/text.ts';
import { TIME_LIMIT_MS } from '../plan-sweep.ts';
import type { SweepState } from '../state.ts';
import { failoverMsOf } from './pace.ts';
import { lengthOf } from './scenario-points.ts';
import { turnsOf } from './turns.ts';

/** In the worst case, a scenario needs a cluster of its own, and restarts all of its nodes. */
const STARTS_EACH = 2;
/** Leaves time for a second attempt at each scenario. */
const ATTEMPTS = 2;
const MINUTE_MS = 60_000;

/** Call it once the scenarios are known. */
export function planBudget(state: SweepState): void {
  const { sweep, cluster, runs } = state;
  if (sweep.runtime.name === 'sim' || cluster === undefined) return;
  const wantedMs = Math.max(TIME_LIMIT_MS, Math.ceil(neededMs(state) / MINUTE_MS) * MINUTE_MS);
  if (sweep.derivesBudget) state.budgetMs = Math.min(sweep.timeLimitMs, wantedMs);
  const { size, jobs } = runs;
  const uses = size
    ? `, and uses ${formatNumber(Math.round(size.memoryBytes / 2 ** 20))} MiB and ${size.cores.toFixed(1)} cores`
    : '';
  const isCapped = sweep.derivesBudget && wantedMs > state.budgetMs;
  state.announcePlan(
    [
      `a cluster starts in ${formatElapsed(cluster.startMs)}${uses}`,
      ...(runs.isMeasuring ? [] : [`up to ${count(jobs, 'cluster')} at once`]),
      `budget ${formatDuration(state.budgetMs)}${isCapped ? ', the most without --budget' : ''}`,
    ].join('; '),
  );
}

/** For one cluster at a time, because an overloaded host lowers their number. */
function neededMs(state: SweepState): number {
  const startsMs = STARTS_EACH * (state.cluster?.startMs ?? 0);
  return state.ledger.trials.reduce((sum, { seen: { point }, status }) => {
    if (point.kind !== 'events' || status !== 'pending') return sum;
    const onceMs = startsMs + lengthOf(point) * failoverMsOf(state);
    return sum + ATTEMPTS * turnsOf(state, point.scenario) * onceMs;
  }, 0);
}
