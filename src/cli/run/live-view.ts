// What a person sees while a run goes on, on a terminal: drawn in place, taken away at the end.

import type { Clock, ClockTimer } from '../../base/clock.ts';
import { formatDuration, formatElapsed } from '../../base/duration.ts';
import { formatNumber } from '../../base/text.ts';
import { type Line, span } from '../../report/line.ts';
import { hasScenarios } from '../../report/overview/scenarios.ts';
import type { RunSpec } from '../../run/types.ts';
import { barOf } from '../long-work.ts';
import type { LiveArea } from '../output.ts';
import type { RunProgress } from './progress.ts';

const REDRAW_MS = 200;
/** More faults at one time are counted, so that the view fits a small terminal. */
const FAULTS_SHOWN_MAX = 5;

/**
 * Draws until the handle is closed. `now` gives monotonic milliseconds, the same that feed
 * `progress`.
 */
export function startLiveView(
  area: LiveArea,
  progress: RunProgress,
  spec: RunSpec,
  clock: Clock,
  now: () => number,
): { close(): void } {
  let timer: ClockTimer | null = null;
  const redraw = (): void => {
    area.draw(liveLines(progress, spec, now()));
    timer = clock.setTimer(REDRAW_MS, redraw);
  };
  redraw();
  return {
    close() {
      timer?.cancel();
      area.clear();
    },
  };
}

/** The view at one moment. */
export function liveLines(progress: RunProgress, spec: RunSpec, now: number): Line[] {
  return [
    [span('heading', `${progress.phaseName.padEnd(5)} `), ...phaseText(progress, spec, now)],
    [
      span('dim', '      '),
      `${formatNumber(progress.ok)} ok  ${formatNumber(progress.fail)} failed  `,
      `${formatNumber(progress.info)} indeterminate`,
    ],
    ...speedLines(progress),
    ...roleLines(progress),
    ...faultLines(progress, now),
  ];
}

function phaseText(progress: RunProgress, spec: RunSpec, now: number): Line {
  const elapsed = now - progress.phaseSince;
  if (progress.phaseName !== 'main') return [progress.detail, span('dim', ` ${seconds(elapsed)}`)];
  // Simulated time is known only from the run's operations.
  const past = spec.runtime === 'sim' ? progress.runTimeMs() : elapsed;
  if (hasScenarios(spec) || (spec.baseTimeLimitMs !== undefined && spec.plan === null))
    return [progress.detail, span('dim', ` ${seconds(past)}`)];
  const left = Math.max(0, spec.timeLimitMs - past);
  const bar = barOf(past / spec.timeLimitMs);
  return [...bar, ` ${seconds(left)} of ${formatDuration(spec.timeLimitMs)} left`];
}

/** How many operations a second, and how long they take, of late. */
function speedLines(progress: RunProgress): Line[] {
  const rate = progress.phaseName === 'main' ? progress.rate() : null;
  const latencies = progress.latencies();
  const texts = [
    ...(rate === null ? [] : [`${formatNumber(Math.round(rate))} ops/s`]),
    ...(latencies === null
      ? []
      : [`p50 ${formatElapsed(latencies.p50)}, p99 ${formatElapsed(latencies.p99)}`]),
  ];
  return texts.length === 0 ? [] : [[`      ${texts.join('  ')}`]];
}

/** Who leads, who follows, who does not answer. */
function roleLines({ roles }: RunProgress): Line[] {
  if (roles.size === 0) return [];
  const byRole = new Map<string | null, string[]>();
  for (const [node, role] of roles) byRole.set(role, [...(byRole.get(role) ?? []), node]);
  // The fewest first: of five nodes it is the leader that people look for.
  const groups = [...byRole].sort(([, a], [, b]) => a.length - b.length);
  const texts = groups.map(([role, nodes]) => `${role ?? 'no response'} ${nodes.join(' ')}`);
  return [[span('dim', `      ${texts.join(', ')}`)]];
}

function faultLines(progress: RunProgress, now: number): Line[] {
  const active = [...progress.active.values()];
  const lines = active
    .slice(0, FAULTS_SHOWN_MAX)
    .map(
      ({ id, text, since }): Line => [
        span('dim', `      ${id} `),
        span('unknown', text),
        span('dim', ` for ${seconds(now - since)}`),
      ],
    );
  const hidden = active.length - lines.length;
  return hidden > 0 ? [...lines, [span('dim', `      and ${hidden} more`)]] : lines;
}

function seconds(milliseconds: number): string {
  return `${Math.floor(milliseconds / 1_000)}s`;
}
