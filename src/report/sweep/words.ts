// The wording that the terminal and HTML reports of a sweep share.

import { formatElapsed } from '../../base/duration.ts';
import { count, formatNumber } from '../../base/text.ts';
import { effectsByKind, type PointEffect } from '../../faults/vocabulary/point.ts';
import type { SweepResults, SweepViolation, SweptPoint, TrialStatus } from '../../sweep/types.ts';
import { shellQuote } from '../repeat-command.ts';

export interface ReportedSweep {
  readonly results: SweepResults;
  /** The sweep's directory, as it is shown. */
  readonly directory: string;
  /** The command that reproduces each violation; null if its run cannot be read. */
  readonly repeats: readonly (string | null)[];
}

/** Worst first. */
export const statusTexts: Readonly<Record<TrialStatus, string>> = {
  violated: 'violated',
  inconclusive: 'inconclusive',
  pending: 'left to try',
  'not-reached': 'not reached again',
  passed: 'passed',
  skipped: 'skipped',
};

export const statuses = Object.keys(statusTexts) as readonly TrialStatus[];

export function verdictText({ verdict, system, violations }: SweepResults): string {
  if (verdict === 'valid') return `no violation found in ${system}`;
  if (verdict === 'unknown') return `this sweep of ${system} is inconclusive`;
  return `${count(violations.length, 'violation')} found in ${system}`;
}

/** Follows the verdict. Empty if the sweep covers all points. */
export function restrictionText({ selection: { only = [], shard } }: SweepResults): string {
  const flags = [
    ...(shard === undefined ? [] : [`--shard ${shard.index}/${shard.count}`]),
    ...only.map((text) => `--only ${shellQuote(text)}`),
  ];
  return flags.length === 0 ? '' : `, restricted to ${flags.join(' ')}`;
}

export function factTexts({
  selection,
  points,
  runtime,
  runs,
  durationMs,
  seed,
}: SweepResults): readonly string[] {
  const kinds = selection.points ?? [...new Set(points.map(({ point }) => point.kind))].sort();
  return [
    `sweep${kinds.length === 0 ? '' : ` of ${kinds.join(' and ')}`} on ${runtime}`,
    count(runs.length, 'run'),
    formatElapsed(durationMs),
    `seed ${seed}`,
  ];
}

/** "47 faults at 12 points: 2 violated, 45 passed". */
export function coverageText({ counts, points }: SweepResults): string {
  const total = statuses.reduce((sum, status) => sum + counts[status], 0);
  const parts = statuses
    .filter((status) => counts[status] > 0)
    .map((status) => `${formatNumber(counts[status])} ${statusTexts[status]}`);
  const size = `${count(total, 'fault')} at ${count(points.length, 'point')}`;
  return total === 0 ? size : `${size}: ${parts.join(', ')}`;
}

export function confirmationText({ isConfirmed, faults }: SweepViolation): string {
  if (faults.length === 0) return 'observed without a fault';
  const alone = faults.length === 1 ? 'this fault alone' : `these ${faults.length} faults alone`;
  return isConfirmed
    ? `confirmed with ${alone} on a fresh cluster`
    : 'observed, but not confirmed with a single fault';
}

export function effectsWith(
  { point, trials }: SweptPoint,
  status: TrialStatus,
): readonly PointEffect[] {
  return effectsByKind[point.kind].filter((effect) => trials[effect] === status);
}
