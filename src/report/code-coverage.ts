// The source lines that no run reached, for the terminal and as an lcov tracefile.

import { count, formatNumber } from '../base/text.ts';
import {
  type FileCounts,
  type LineRange,
  reachedLines,
  unreachedRanges,
} from '../coverage/code/line-counts.ts';
import { type Line, span } from './line.ts';

interface Totals {
  /** Lines that contain code. */
  readonly lines: number;
  readonly reached: number;
}

interface FileOverview extends Totals {
  readonly path: string;
  readonly unreached: readonly LineRange[];
}

export interface CodeOverview extends Totals {
  readonly files: readonly FileOverview[];
}

/** Null without any file. */
export function codeOverviewOf(counted: readonly FileCounts[]): CodeOverview | null {
  if (counted.length === 0) return null;
  const files = counted.map((file) => ({
    path: file.path,
    lines: Object.keys(file.lines).length,
    reached: reachedLines(file),
    unreached: unreachedRanges(file),
  }));
  const sum = (field: keyof Totals): number => files.reduce((all, file) => all + file[field], 0);
  return { lines: sum('lines'), reached: sum('reached'), files };
}

export function codeLines({ lines, reached, files }: CodeOverview): readonly Line[] {
  const gaps = files.filter(({ unreached }) => unreached.length > 0);
  const share = `${formatNumber(lines - reached)} of ${formatNumber(lines)}`;
  return [
    [],
    [span('heading', 'Source lines never reached'), `  ${share} in ${count(files.length, 'file')}`],
    ...gaps.map(
      ({ path, unreached }): Line => [`  ${path}:${unreached.map(rangeText).join(', ')}`],
    ),
  ];
}

function rangeText([first, last]: LineRange): string {
  return first === last ? `${first}` : `${first}-${last}`;
}

/** The format of geninfo(1), with line records only. */
export function lcovText(files: readonly FileCounts[]): string {
  const records = files.flatMap((file) => [
    `SF:${file.path.replaceAll(/[\r\n]/g, ' ')}`,
    ...Object.entries(file.lines).map(([line, times]) => `DA:${line},${times}`),
    `LF:${Object.keys(file.lines).length}`,
    `LH:${reachedLines(file)}`,
    'end_of_record',
  ]);
  return `${records.join('\n')}\n`;
}
