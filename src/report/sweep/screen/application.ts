// The lines that only the summary of a sweep of calls, files or footprints has.

import { count, formatNumber } from '../../../base/text.ts';
import { otherNotes } from '../../../sweep/coverage-limits.ts';
import { PointLabels } from '../../../sweep/point-labels.ts';
import type { Damage, ReviewFinding, SweepResults, SweepViolation } from '../../../sweep/types.ts';
import type { CodedText } from '../../../verdict/coded-text.ts';
import { idOf } from '../../../verdict/outcome.ts';
import { untestedWrites } from '../../../verdict/untested/footprints.ts';
import { siteText } from '../../failure/call-sites.ts';
import { acceptanceText } from '../../findings.ts';
import { type Line, span } from '../../line.ts';
import { openFindings, REVIEW_TITLE } from '../findings.ts';
import type { ReportedSweep } from '../words.ts';
import { clipMiddle, withShortNames, withShortWords } from './long-text.ts';
import { labelled, type Row, TEXT_COLUMNS } from './rows.ts';

/** For each of the expected and the actual changes, so that a finding stays on the screen. */
const CHANGE_LINES_MAX = 3;

/** False for the sweep of a cluster, whose faults are scenarios and events. */
export function isOfApplication({ points, footprints, selection }: SweepResults): boolean {
  if (footprints !== undefined) return true;
  if (selection.levels?.join() === 'scenarios') return false;
  return points.every(({ point }) => point.kind !== 'events');
}

/** The changes, the call site, and one of the other faults that have the same effect. */
export function stepLines(
  { damage, site, similar }: Pick<SweepViolation, 'damage' | 'site' | 'similar'>,
  { points }: SweepResults,
): readonly Line[] {
  const lines = damage === undefined ? [] : [...damageLines(damage)];
  if (site !== undefined) {
    const name = clipMiddle(site.name, TEXT_COLUMNS / 2);
    lines.push(labelled('code', withShortWords(siteText({ ...site, name }))));
  }
  const [other, ...rest] = similar;
  if (other !== undefined) {
    const more = rest.length === 0 ? '' : `; ${count(rest.length, 'more such fault')}`;
    lines.push(labelled('also if', withShortNames(new PointLabels(points).faults(other)) + more));
  }
  return lines;
}

/** A change is never shortened, because the difference may be in any part of it. */
function damageLines({ request, response, expected, actual }: Damage): readonly Line[] {
  const isLong = Math.max(expected.length, actual.length) > CHANGE_LINES_MAX;
  const shared = isLong ? expected.filter((change) => actual.includes(change)) : [];
  const side = (label: string, changes: readonly string[]): readonly Line[] => {
    const texts = changes.filter((change) => !shared.includes(change));
    const hidden = texts.length - CHANGE_LINES_MAX + 1;
    if (hidden > 1) texts.splice(-hidden, hidden, `and ${formatNumber(hidden)} more`);
    if (texts.length === 0) texts.push(shared.length === 0 ? 'no change' : 'no other change');
    return texts.map((text, index) => labelled(index === 0 ? label : '', text));
  };
  return [
    labelled('request', withShortNames(`${request} → ${response}`)),
    ...(shared.length === 0
      ? []
      : [labelled('matching', `${count(shared.length, 'change')}, left out below`)]),
    ...side('expected', expected),
    ...side('actual', actual),
  ];
}

/** The first finding for review in full, as the printed entry accepts that one. */
export function reviewLines(finding: ReviewFinding, results: SweepResults): readonly Line[] {
  return [
    [span('heading', REVIEW_TITLE)],
    [`  ${withShortNames(finding.text)}`],
    ...stepLines(finding, results),
    labelled('id', `${idOf(finding)} (${finding.run})`),
  ];
}

export function reviewRow(finding: ReviewFinding): Row {
  const line = labelled('review', `${idOf(finding)}: ${withShortNames(finding.text)}`, 'unknown');
  return { line, name: 'findings for review' };
}

/** Until an entry accepts it, an untested write is a reason for `unknown`. */
export function untestedReasons(sweep: ReportedSweep): readonly CodedText[] {
  return untestedWrites(openFindings(sweep));
}

/** No entry is suggested for these findings, because they have one. A violation has this line itself. */
export function expiredRows({ gate }: ReportedSweep): readonly Row[] {
  return (gate?.findings ?? []).flatMap((finding) => {
    const text = finding.kind !== 'violation' && !finding.isAccepted && acceptanceText(finding);
    if (!text) return [];
    return {
      line: labelled('known', `${idOf(finding)}: ${text}`, 'unknown'),
      name: 'expired entries',
    };
  });
}

/** A note can hold the reason for a gap, or a condition of a finding. */
export function noteRows(results: SweepResults): readonly Row[] {
  return otherNotes(results).map((text) => ({
    line: labelled('note', withShortWords(text)),
    name: 'notes',
  }));
}
