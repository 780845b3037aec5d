// Counts the faults of a sweep by status and by action.

import { count, formatNumber } from '../../base/text.ts';
import { effectsByKind, type Point, type PointEffect } from '../../faults/vocabulary/point.ts';
import type { SweepResults, SweptPoint, TrialStatus } from '../../sweep/types.ts';

/** `equivalent`: skipped because another fault stands for it. */
export type ShownStatus = TrialStatus | 'equivalent';

/** Worst first. */
export const statusTexts: Readonly<Record<ShownStatus, string>> = {
  violated: 'violated',
  inconclusive: 'inconclusive',
  pending: 'left to try',
  'not-reached': 'not reached again',
  passed: 'passed',
  equivalent: 'equivalent',
  skipped: 'skipped',
};

export const statuses = Object.keys(statusTexts) as readonly ShownStatus[];

export interface Tally {
  readonly status: ShownStatus;
  readonly faults: number;
}

/** An action, or other work such as background jobs. */
export interface ActionSummary {
  readonly name: string;
  readonly points: readonly SweptPoint[];
  /** The numbers of the violations that its faults caused, counted from 1. */
  readonly violations: readonly number[];
}

export function effectsWith(
  { point, trials, levels }: SweptPoint,
  status: ShownStatus,
): readonly PointEffect[] {
  return effectsByKind[point.kind].filter((effect) => {
    const isEquivalent = trials[effect] === 'skipped' && levels?.[effect] === 'equivalent';
    return status === (isEquivalent ? 'equivalent' : trials[effect]);
  });
}

/** Only the statuses that occur. */
export function talliesOf(points: readonly SweptPoint[]): readonly Tally[] {
  return statuses.flatMap((status) => {
    const faults = points.reduce((sum, swept) => sum + effectsWith(swept, status).length, 0);
    return faults === 0 ? [] : { status, faults };
  });
}

export function tallyText({ status, faults }: Tally): string {
  return `${formatNumber(faults)} ${statusTexts[status]}`;
}

/** "47 faults at 12 points: 2 violated, 45 passed". */
export function coverageText({ points }: SweepResults): string {
  const tallies = talliesOf(points);
  const total = tallies.reduce((sum, { faults }) => sum + faults, 0);
  const size = `${count(total, 'fault')} at ${count(points.length, 'point')}`;
  return total === 0 ? size : `${size}: ${tallies.map(tallyText).join(', ')}`;
}

/** Other work follows the actions, in this order. The parentheses distinguish it from them. */
const OTHER_WORK = {
  action: '(any action)',
  background: '(background work)',
  session: '(connection setup)',
  files: '(files)',
  restart: '(restarts)',
  start: '(first start)',
} as const;

export function actionSummaries({ points, violations }: SweepResults): readonly ActionSummary[] {
  const rank = (name: string): number => Object.values<string>(OTHER_WORK).indexOf(name);
  const names = [...new Set(points.map(({ point }) => workOf(point)))];
  return names
    .sort((a, b) => rank(a) - rank(b))
    .map((name) => ({
      name,
      points: points.filter(({ point }) => workOf(point) === name),
      violations: violations.flatMap(({ faults, similar, isConfirmed }, index) => {
        const causes = isConfirmed ? [...faults.slice(-1), ...similar] : [];
        return causes.some(({ point }) => workOf(point) === name) ? index + 1 : [];
      }),
    }));
}

function workOf(point: Point): string {
  if (point.kind === 'events') return point.scenario;
  if (point.phase === 'start' || point.phase === 'restart') return OTHER_WORK[point.phase];
  if (point.kind === 'files') return OTHER_WORK.files;
  return (point.phase === 'action' ? point.action : undefined) ?? OTHER_WORK[point.phase];
}
