// Reports what a slow start is waiting for.

import type { ClockTimer } from '../../base/clock.ts';
import { formatDuration } from '../../base/duration.ts';
import type { LiveRun } from '../live-run.ts';
import type { PreparedRun } from './prepare.ts';

/** Most clusters are ready sooner, and need no explanation. */
const INTERVAL_MS = 5_000;

/** Returns a function that ends the reports. */
export function reportSlowStart(
  run: PreparedRun,
  live: LiveRun,
  limitMs: number,
  isSetUp: () => boolean,
): () => void {
  // Simulated time passes at once.
  if (run.spec.runtime === 'sim') return () => undefined;
  let reported = '';
  const later = (): ClockTimer =>
    live.cluster.clock.setTimer(INTERVAL_MS, () => {
      const text = `waiting up to ${formatDuration(limitMs)} for ${awaited(live, isSetUp())}`;
      if (text !== reported) run.phases.enter('start', text);
      reported = text;
      timer = later();
    });
  let timer = later();
  return () => timer.cancel();
}

function awaited({ monitor, roster, startHooks }: LiveRun, isSetUp: boolean): string {
  const problem = startHooks?.problem();
  if (problem) return `a hook: ${problem}`;
  const silent = roster.active.filter((node) => !monitor.last.get(node));
  if (silent.length > 0) {
    const failed = silent.find((node) => monitor.errors.has(node));
    const error = failed === undefined ? '' : ` (${failed}: ${monitor.errors.get(failed)})`;
    return `${silent.join(', ')} to respond${error}`;
  }
  if (!isSetUp) return 'the setup to finish';
  const roles = roster.active.map((node) => `${node}: ${monitor.last.get(node)?.role}`);
  return `the cluster to become ready (${roles.join(', ')})`;
}
