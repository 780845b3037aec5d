// The result of a sweep on one screen. `--verbose` prints ../terminal.ts instead.

import { formatDuration, formatElapsed } from '../../../base/duration.ts';
import { clip, count } from '../../../base/text.ts';
import type { SweepResults } from '../../../sweep/types.ts';
import { permittedId } from '../../../system/advice.ts';
import { describeMap } from '../../../system/cluster-map.ts';
import { checkerName } from '../../../system/invariant.ts';
import { codeList } from '../../../verdict/coded-text.ts';
import { idOf } from '../../../verdict/outcome.ts';
import { limitsSuffix, reasonHints, suggestionLines, unmatchedTexts } from '../../gate.ts';
import { indent, type Line, plainText, span } from '../../line.ts';
import type { NextStep } from '../../next-step.ts';
import { activeCheckers, idleTexts } from '../../overview/idle-checkers.ts';
import { reasonLine } from '../../overview/run-warnings.ts';
import {
  acceptedOf,
  headlineOf,
  openFindings,
  reasonsOf,
  reviewSuffix,
  sweptWritesText,
} from '../findings.ts';
import { coverageText, triedText } from '../tallies.ts';
import { delayedText, leaderLossText, type PrintedSweep, restrictionText } from '../words.ts';
import { workloadsText } from '../workload-words.ts';
import {
  expiredRows,
  isOfApplication,
  noteRows,
  reviewLines,
  reviewRow,
  untestedReasons,
} from './application.ts';
import { gapNames, gapRows, relevantLimits } from './gaps.ts';
import { withShortNames, withShortWords } from './long-text.ts';
import {
  COLUMNS,
  fitRows,
  heightOf,
  labelled,
  listWithin,
  type Row,
  TEXT_COLUMNS,
} from './rows.ts';
import type { RunDetails } from './types.ts';
import { newViolations, violationLines } from './violations.ts';

const AMBIGUOUS_ANOMALY = 'ambiguous-anomaly';
const PASS_LINES_MAX = 10;
/** For each list below a failure, so that the finding stays on the screen. */
const LIST_LINES_MAX = 4;

/** `steps` are the commands that follow a failure. */
export function sweepScreen(
  sweep: PrintedSweep,
  details: RunDetails,
  steps: readonly NextStep[],
): Line[] {
  const { results, gate, page, directory } = sweep;
  const isApplication = isOfApplication(results);
  const rows = [
    ...unsafeRows(results, details),
    ...(results.suspects ?? []).map((text) =>
      warningRow('suspect', isApplication ? withShortNames(text) : text, 'suspects'),
    ),
    ...idleTexts(results.idleCheckers).map((text) =>
      warningRow('unchecked', text, 'idle checkers'),
    ),
    ...gapRows(limitsWithRows(results), details),
    ...(isApplication ? noteRows(results) : []),
  ];
  const recoveries = (results.failedRecoveries ?? []).map((text) =>
    warningRow('recovery', text, 'failed recoveries'),
  );
  const entries = entryRows(sweep);
  const took = span('dim', ` (${formatElapsed(results.durationMs)} on ${results.runtime})`);
  const violations = violationLines(sweep, details.evidence);
  const continuations = continuationsOf(sweep, violations.length > 0);
  const { review, untested } = openFindings(sweep);
  if (headlineOf(sweep).style === 'valid' && review.length === 0) {
    const head = [verdictLine(sweep), ...factLines(results)];
    const foot = [
      [...labelled(page === null ? 'files' : 'report', page ?? directory), took],
      ...(isApplication ? continuations : []).map(({ label, command }) => [
        ...labelled(label.toLowerCase(), ''),
        span('command', command),
      ]),
    ];
    return [
      ...head,
      ...fitRows(
        [...acceptedRows(sweep), ...entries, ...recoveries, ...rows],
        PASS_LINES_MAX - heightOf(head) - foot.length,
      ),
      ...foot,
    ];
  }
  const inFull = violations.length === 0 && untested.length === 0 ? review.slice(0, 1) : [];
  const listLines =
    isApplication && violations.length + inFull.length === 0 ? PASS_LINES_MAX : LIST_LINES_MAX;
  const blocks: readonly (readonly Line[])[] = [
    [verdictLine(sweep)],
    violations,
    inFull.flatMap((finding) => reviewLines(finding, results)),
    [
      ...reasonLines(sweep),
      ...(results.reasonCause ? [labelled('cause', results.reasonCause)] : []),
      // The first is always shown, because it may be a worse bug than the findings above.
      ...recoveries.slice(0, 1).map(({ line }) => line),
      ...fitRows(recoveries.slice(1), LIST_LINES_MAX),
      ...entries.map(({ line }) => line),
      ...factLines(results, isApplication && violations.length > 0),
      ...fitRows(review.slice(inFull.length).map(reviewRow), LIST_LINES_MAX),
      ...fitRows([...acceptedRows(sweep), ...rows], listLines),
    ],
    suggestionLines(gate),
    [
      [span('heading', 'Files   '), directory, took],
      ...[...steps, ...continuations].map(({ label, command }) => [
        span('heading', label.padEnd(8)),
        span('command', command),
      ]),
    ],
  ];
  return blocks.flatMap((lines) => (lines.length === 0 ? [] : [[], ...lines])).slice(1);
}

/** The commands that continue the sweep. A cluster's finding has other commands instead. */
function continuationsOf(
  { results, resume, extend }: PrintedSweep,
  hasViolations: boolean,
): readonly NextStep[] {
  const isApplication = isOfApplication(results);
  const lacksLevel = relevantLimits(results).some(({ code }) => code === 'level-not-covered');
  const canResume = resume !== null && (isApplication || !hasViolations);
  const canExtend = extend !== null && isApplication && lacksLevel && !hasViolations;
  return [
    ...(canResume ? [{ label: 'Resume', command: resume }] : []),
    ...(canExtend ? [{ label: 'Extend', command: extend }] : []),
  ];
}

function verdictLine(sweep: PrintedSweep): Line {
  const { results, gate } = sweep;
  const { word, style, text } = headlineOf(sweep);
  const { length } = newViolations(sweep);
  const noun = acceptedOf(gate).length > 0 ? 'new violation' : 'violation';
  const found = `${count(length, noun)} found in ${results.system}${reviewSuffix(sweep)}`;
  const line = [
    span(style, word),
    `  ${length === 0 ? text : found}`,
    span('unknown', restrictionText(results)),
  ];
  const limits = relevantLimits(results);
  if (length > 0) return [...line, span('unknown', limitsSuffix('invalid', limits))];
  const names = gapNames(limits);
  if (names.length === 0) return line;
  const opened = [...line, span('unknown', '; not tested: ')];
  return [...opened, span('unknown', listWithin(names, COLUMNS - plainText(opened).length))];
}

/** `isBrief` leaves out the tallies and the checkers. */
function factLines(results: SweepResults, isBrief = false): readonly Line[] {
  const { cluster, guarantee, checkers, idleCheckers, regressions = [] } = results;
  const names = activeCheckers(checkers, idleCheckers).map(([name]) => checkerName(name));
  const workloads = workloadsText(results);
  const passed = regressions.filter(({ result }) => result === 'passed');
  const checked = [
    sizeOf(results, isBrief),
    sweptWritesText(results),
    passed.length > 0 && `${count(passed.length, 'regression test')} passed`,
    ...regressions.map(
      ({ name, result }) => result !== 'passed' && `regression test ${name}: ${result}`,
    ),
    delayedText(results),
    workloads === null && guarantee?.text,
  ]
    .filter(Boolean)
    .join('; ');
  const withCheckers =
    names.length === 0 ? checked : `${checked}; checkers: ${listWithin(names, TEXT_COLUMNS)}`;
  const hasGuarantee = (results.workloads ?? [results]).some((each) => each.guarantee);
  const isLong = hasGuarantee && withCheckers.length > TEXT_COLUMNS;
  const loss = leaderLossText(results);
  return [
    ...(cluster ? [labelled('cluster', clip(describeMap(cluster), 2 * TEXT_COLUMNS))] : []),
    labelled('checked', isBrief || isLong ? checked : withCheckers),
    ...(workloads === null ? [] : [labelled('workloads', workloads)]),
    ...(loss === null ? [] : [labelled('downtime', loss)]),
    ...timeoutLines(results),
  ];
}

/** A refusal of shorter timeouts comes first, because it explains a slow gate. */
function limitsWithRows(results: SweepResults): ReturnType<typeof relevantLimits> {
  const limits = relevantLimits(results).filter(({ code }) => code !== 'detectors-shortened');
  const refusals = limits.filter(({ code }) => code === 'detectors-kept');
  return [...refusals, ...limits.filter((limit) => !refusals.includes(limit))];
}

/** It replaces the row of the gap `detectors-shortened`. */
function timeoutLines({ shortenedTimeouts = [] }: SweepResults): readonly Line[] {
  const values = shortenedTimeouts.map(({ name, ms }) => `${name} ${formatDuration(ms)}`);
  const text = `shortened to ${listWithin(values, TEXT_COLUMNS)}; to test yours, use --failure-detectors configured`;
  return values.length === 0 ? [] : [labelled('timeouts', text)];
}

function sizeOf(results: SweepResults, isBrief: boolean): string {
  if (results.points.length === 0) return isOfApplication(results) ? 'no fault' : 'no scenario';
  return isBrief ? triedText(results) : coverageText(results);
}

/** Why the sweep is incomplete. These texts have the remedy, so they are never cut off. */
function reasonLines(sweep: PrintedSweep): readonly Line[] {
  const reasons = [...reasonsOf(sweep), ...untestedReasons(sweep)];
  const lines = reasons.map((each) => reasonLine({ ...each, text: withShortWords(each.text) }));
  const rest = reasons.slice(LIST_LINES_MAX);
  const more = `and ${rest.length} more (${codeList(rest)}): see the report, or --verbose`;
  if (rest.length > 1)
    lines.splice(LIST_LINES_MAX, rest.length, [span('unknown', 'incomplete: '), more]);
  return lines.map((line) => indent(line, 2));
}

function warningRow(label: string, text: string, name: string): Row {
  return { line: labelled(label, text, 'unknown'), name };
}

function acceptedRows({ gate }: PrintedSweep): readonly Row[] {
  const byId = new Map(acceptedOf(gate).map((finding) => [idOf(finding), finding]));
  return [...byId].map(([id, { known, alsoFits = [] }]) => {
    const isAmbiguous = gate?.warnings?.some(
      ({ code, subject }) => code === AMBIGUOUS_ANOMALY && subject === id,
    );
    const doubt = isAmbiguous ? ` (may hide ${alsoFits.join(' or ') || 'another bug'})` : '';
    const head = `${id}${doubt} until ${known?.expires}: `;
    const reason = [known?.reason, known?.issue].filter(Boolean).join(', ');
    return {
      line: labelled('accepted', head + clip(reason, TEXT_COLUMNS - head.length)),
      name: 'accepted findings',
    };
  });
}

/** The warnings about the known file, except those that are part of an accepted finding's line. */
function entryRows(sweep: PrintedSweep): readonly Row[] {
  const { gate } = sweep;
  if (gate === undefined) return [];
  const warnings = (gate.warnings ?? []).filter(({ code }) => code !== AMBIGUOUS_ANOMALY);
  const rows = [...reasonHints({ ...gate, warnings }), ...unmatchedTexts(gate)].map((text) =>
    warningRow('known', text, 'warnings about known entries'),
  );
  return [...expiredRows(sweep), ...rows];
}

/** The faults of a sweep without a violation may have missed the effect of such a setting. */
function unsafeRows({ violations }: SweepResults, { advice }: RunDetails): readonly Row[] {
  if (violations.length > 0) return [];
  return advice.flatMap((each) => {
    const id = permittedId(each);
    return id === undefined ? [] : warningRow('unsafe', each.text, `a setting that permits ${id}`);
  });
}
