// Which alerts told of which faults, as a table for terminals.

import { formatElapsed } from '../../base/duration.ts';
import { medianOf } from '../../base/median.ts';
import type { Detection } from '../../run/metrics/detection.ts';
import type { Alert } from '../../system/system.ts';
import { type Line, span } from '../line.ts';

/** What the alerts made of one run, in their order. */
export interface Observed {
  /** Null: there were no faults. */
  readonly kind: string | null;
  /** How often each was on. */
  readonly alarms: readonly number[];
  readonly detections: readonly Detection[];
  /** The run's folder. */
  readonly directory: string;
}

const KIND_WIDTH = 16;
const GAP = 2;

export function observationLines(
  alerts: readonly Alert[],
  observed: readonly Observed[],
): readonly Line[] {
  const widths = alerts.map(({ name }) => Math.max(name.length, '3 of 3, 1.2s'.length) + GAP);
  const row = (first: string, cells: readonly string[]): string =>
    first.padEnd(KIND_WIDTH) + cells.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join('');
  const names = alerts.map(({ name }) => name);
  const unseen = observed.flatMap(({ kind, detections }) =>
    kind !== null && detections.every(({ afterMs }) => afterMs.length === 0) ? [kind] : [],
  );
  const alarms = observed.find(({ kind }) => kind === null)?.alarms ?? [];
  const early = names.filter((_, at) => (alarms[at] ?? 0) > 0);
  return [
    [span('heading', row('fault', names).trimEnd())],
    ...observed.flatMap(({ kind, detections }): Line[] =>
      kind === null ? [] : [[row(kind, detections.map(cellOf)).trimEnd()]],
    ),
    [],
    [
      unseen.length === 0
        ? 'Every fault kind was detected by an alert.'
        : `Not detected by any alert: ${unseen.join(', ')}.`,
    ],
    [
      early.length === 0
        ? 'No alert fired without a fault.'
        : `Fired without a fault: ${early.join(', ')}.`,
    ],
  ];
}

/** `2 of 3, 1.2s`: how many it told of, and after how long in the middle. */
function cellOf({ faults, afterMs }: Detection): string {
  if (faults === 0) return 'already on';
  if (afterMs.length === 0) return 'missed';
  return `${afterMs.length} of ${faults}, ${formatElapsed(medianOf(afterMs) ?? 0)}`;
}
