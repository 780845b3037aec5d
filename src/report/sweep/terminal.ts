// The result of a sweep for a terminal.

import { formatNumber } from '../../base/text.ts';
import { PointLabels } from '../../sweep/point-labels.ts';
import type { SweepResults, SweepViolation, TrialStatus } from '../../sweep/types.ts';
import { siteText } from '../call-sites.ts';
import { indent, type Line, span } from '../line.ts';
import { checkersLine } from '../terminal.ts';
import {
  confirmationText,
  coverageText,
  effectsWith,
  factTexts,
  type ReportedSweep,
  restrictionText,
  statuses,
  statusTexts,
  verdictText,
} from './words.ts';

export interface PrintedSweep extends ReportedSweep {
  /** The path of the HTML report, if it was written. */
  readonly page: string | null;
  /** The command that continues the sweep, if work is left. */
  readonly resume: string | null;
}

const LISTED_MAX = 3;
const gaps: readonly TrialStatus[] = ['inconclusive', 'pending', 'not-reached'];

/** `isVerbose` lists every point and every similar fault. */
export function terminalSweep(sweep: PrintedSweep, isVerbose = false): Line[] {
  const { results, directory, page, repeats, resume } = sweep;
  const labels = new PointLabels(results.points);
  const blocks: Line[][] = [
    headLines(results, isVerbose),
    ...results.violations.map((violation, index) =>
      violationLines(violation, index + 1, repeats[index] ?? null, labels, isVerbose),
    ),
    ...(isVerbose ? statuses : gaps).map((status) =>
      pointLines(results, status, labels, isVerbose),
    ),
  ];
  return [
    ...blocks.flatMap((lines) => (lines.length === 0 ? [] : [...lines, []])),
    [span('heading', 'Files'), `   ${directory}`],
    ...(page === null ? [] : [[span('heading', 'Report'), `  ${page}`]]),
    ...(resume === null ? [] : [[span('heading', 'Resume'), '  ', span('command', resume)]]),
  ];
}

function headLines(results: SweepResults, isVerbose: boolean): Line[] {
  const { verdict, checkers, reasons, notes } = results;
  const details: Line[] = [
    [coverageText(results)],
    checkersLine(Object.entries(checkers)),
    ...abridge(
      reasons.map((text) => [span('unknown', 'incomplete: '), text]),
      isVerbose,
    ),
    ...notes.map((text) => [span('dim', 'note: '), text]),
  ];
  return [
    [
      span(verdict, verdict),
      `  ${verdictText(results)}`,
      span('unknown', restrictionText(results)),
      span('dim', ` (${factTexts(results).join(', ')})`),
    ],
    ...details.filter((line) => line.length > 0).map((line) => indent(line, 2)),
  ];
}

function violationLines(
  violation: SweepViolation,
  number: number,
  repeat: string | null,
  labels: PointLabels,
  isVerbose: boolean,
): Line[] {
  const { text, summary, isConfirmed, similar, run, site } = violation;
  const label = `${number}. `;
  const details: Line[] = [
    [summary],
    ...(site === undefined ? [] : [[siteText(site)]]),
    [span(isConfirmed ? 'dim' : 'unknown', `${confirmationText(violation)} (${run})`)],
    ...abridge(
      similar.map((fault) => [span('dim', 'also if '), labels.faults(fault)]),
      isVerbose,
    ),
    ...(repeat === null ? [] : [[span('heading', 'Repeat'), '  ', span('command', repeat)]]),
  ];
  return [
    [span('invalid', label), span('strong', text)],
    ...details.map((line) => indent(line, label.length)),
  ];
}

function pointLines(
  { points }: SweepResults,
  status: TrialStatus,
  labels: PointLabels,
  isVerbose: boolean,
): Line[] {
  const lines = points.flatMap((swept): Line[] => {
    const effects = effectsWith(swept, status);
    if (effects.length === 0) return [];
    return [[span('dim', swept.point.id), `  ${labels.point(swept.point)}: ${effects.join(', ')}`]];
  });
  if (lines.length === 0) return [];
  const heading = statusTexts[status].replace(/^./, (letter) => letter.toUpperCase());
  return [[span('heading', heading)], ...abridge(lines, isVerbose).map((line) => indent(line, 2))];
}

function abridge(lines: readonly Line[], isVerbose: boolean): readonly Line[] {
  if (isVerbose || lines.length <= LISTED_MAX + 1) return lines;
  const more = `and ${formatNumber(lines.length - LISTED_MAX)} more, listed in the report`;
  return [...lines.slice(0, LISTED_MAX), [span('dim', more)]];
}
