// What a run comes to, for a terminal: the verdict, the evidence, what broke, where the files are,
// and the command that repeats it. The verdict must still be on a screen of 30 lines when all is
// said, so what grows with the run comes before it, and only where it is asked for.

import type { Verdict } from '../../../checkers/checker.ts';
import { formatMoment } from '../../base/duration.ts';
import { count, formatNumber } from '../../base/text.ts';
import type { History } from '../../history/types.ts';
import type { RunResults, Traffic } from '../../results/run.ts';
import type { RunSpec } from '../../run/types.ts';
import { describeMap } from '../../system/cluster-map.ts';
import { checkerName, INSIDE } from '../../system/invariant.ts';
import type { PlantedBug } from '../../system/system.ts';
import { codedText } from '../../verdict/coded-text.ts';
import { idleCheckersOf } from '../../verdict/idle-checkers.ts';
import { findingsOf } from '../failure/account.ts';
import { clientSuspicions, otherDoubts } from '../failure/client-suspicion.ts';
import { diagnosisSummary } from '../failure/diagnoses.ts';
import { abridgedDoubts, faultLines, faultSummary, punctualityLine } from '../faults.ts';
import { limitsSuffix } from '../gate.ts';
import { indent, type Line, span } from '../line.ts';
import type { NextStep } from '../next-step.ts';
import { attemptNotes } from '../overview/attempts.ts';
import { checkNotes } from '../overview/check-notes.ts';
import { shownMap } from '../overview/cluster.ts';
import { failoverNotes } from '../overview/failovers.ts';
import { activeCheckers, idleTexts } from '../overview/idle-checkers.ts';
import { latencyLine } from '../overview/latency.ts';
import { recoveryNotes } from '../overview/recovery.ts';
import { terminalWarnings, warningLine } from '../overview/run-warnings.ts';
import { mainPhaseText, planTitle, reportedFaults, scenarioNotes } from '../overview/scenarios.ts';
import { unusedServiceNotes } from '../overview/unused-services.ts';
import { explain } from './terminal-failure.ts';
import { nodeLines } from './terminal-nodes.ts';

/** All that a report is made from. */
export interface ReportedRun {
  readonly spec: RunSpec;
  readonly results: RunResults;
  /** The run's folder, as it is to be shown. */
  readonly directory: string;
  /** The report for browsers, as it is to be shown; null where there is none. */
  readonly page: string | null;
  /** Read only where a checker objects; may be empty otherwise. */
  readonly history: History;
  /** The planted bugs that were switched on, as their system declares them. */
  readonly bugs: readonly PlantedBug[];
  /** The one-line command that does it again. */
  readonly repeat: string;
  readonly next?: readonly NextStep[];
}

/** As many faults have a line each where nothing broke. */
const FAULTS_SHOWN_MAX = 5;

/**
 * The whole report, as lines for stdout. With `showsAllFaults` every fault has a line of its own,
 * however many there are.
 */
export function terminalReport(run: ReportedRun, showsAllFaults = false): Line[] {
  const { results } = run;
  const explanation = explain(results, run.history, run.bugs, { isBrief: true });
  // What broke names the faults that matter to it.
  const counts = results.faults.length > FAULTS_SHOWN_MAX || explanation.length > 0;
  const hasFaults = results.faults.length > 0;
  const faults = reportedFaults(results);
  const punctuality = punctualityLine(faults).map((line) => indent(line, 2));
  return [
    ...(hasFaults && counts && showsAllFaults ? [...faultTable(run), []] : []),
    ...headLines(run),
    ...stopLines(results).map((line) => indent(line, 2)),
    ...outsideLines(run).map((line) => indent(line, 2)),
    ...caveatLines(results).map((line) => indent(line, 2)),
    ...(hasFaults && counts ? faultSummary(faults).map((line) => indent(line, 2)) : []),
    ...nodeLines(results).map((line) => indent(line, 2)),
    ...(hasFaults && !counts ? [[], ...faultTable(run), ...punctuality] : []),
    ...(explanation.length === 0 ? [] : [[], ...explanation]),
    ...placeLines(run),
  ];
}

/** The run's files, and the commands to continue with. */
export function placeLines(run: ReportedRun): Line[] {
  const steps = [{ label: 'Repeat', command: run.repeat }, ...(run.next ?? [])];
  return [
    [],
    [span('heading', 'Files'), `   ${run.directory}`],
    ...(run.page === null ? [] : [[span('heading', 'Report'), `  ${run.page}`]]),
    ...steps.map(({ label, command }) => [span('heading', label), '  ', span('command', command)]),
  ];
}

function stopLines({ stopped }: RunResults): Line[] {
  if (stopped === null) return [];
  const when = formatMoment(stopped.time);
  return [
    [
      `stopped at ${when}, when ${checkerName(stopped.checker)} found a violation at event ${stopped.index}`,
    ],
  ];
}

/** The verdict, what to look at before it is believed, and what there was of it. */
function headLines(run: ReportedRun): Line[] {
  return [
    verdictLine(run),
    ...clientSuspicions(run.results).map((text): Line => ['  ', span('unknown', text)]),
    ...countLines(run).map((line) => indent(line, 2)),
  ];
}

/** The same, followed by the reasons, gaps and warnings. */
export function verdictLines(run: ReportedRun): Line[] {
  return [...headLines(run), ...caveatLines(run.results).map((line) => indent(line, 2))];
}

const verdictTexts: Readonly<Record<Verdict, (system: string) => string>> = {
  valid: (system) => `no violation found in ${system}`,
  invalid: (system) => `${system} violated a guarantee`,
  unknown: (system) => `this run of ${system} is inconclusive`,
};

function verdictLine({ spec, results }: ReportedRun): Line {
  const faults = spec.nemesis.length === 0 ? 'no faults' : spec.nemesis.join(', ');
  const plan = spec.plan === null ? faults : planTitle(spec.plan);
  const bugs = spec.bugs.length === 0 ? '' : `, bug ${spec.bugs.join(', ')}`;
  return [
    span(results.verdict, results.verdict),
    `  ${verdictTexts[results.verdict](spec.system)}${limitsSuffix(results.verdict, results.warnings)}`,
    span(
      'dim',
      ` (${spec.workload}, ${count(spec.nodes, 'node')} on ${spec.runtime}, ${plan}${bugs}, ` +
        `${mainPhaseText(spec, results)}, seed ${spec.seed})`,
    ),
  ];
}

/** Below this share of the rate that was asked for, chance does not explain it. */
const RATE_SHARE_MIN = 0.85;

/** Said where clients came to fewer operations than they were asked for. */
function rateSpans({ spec, results }: ReportedRun): Line {
  const reached = results.reachedRate ?? null;
  if (spec.rate === null || spec.script !== null || results.stopped !== null) return [];
  if (reached === null || reached >= spec.rate * RATE_SHARE_MIN) return [];
  return [span('unknown', `; reached ${reached}/s of the requested ${spec.rate}/s`)];
}

/** Each checker's verdict. Internal invariants are listed only if they did not hold. */
export function checkersLine(
  verdicts: readonly (readonly [string, Verdict])[],
  isAccepted = false,
): Line {
  return verdicts
    .filter(([name, verdict]) => name !== INSIDE || verdict !== 'valid')
    .flatMap(([name, verdict], position) => [
      position === 0 ? 'checkers: ' : ', ',
      `${checkerName(name)} `,
      isAccepted && verdict === 'invalid' ? span('dim', 'accepted') : span(verdict, verdict),
    ]);
}

function notOfferedLines({ checkers }: ReportedRun['results']): Line[] {
  const { notOffered = {} } = (checkers['stats']?.statistics ?? {}) as {
    readonly notOffered?: Readonly<Record<string, number>>;
  };
  return Object.entries(notOffered).map(([f, times]) => [
    `${formatNumber(times)} of the failures: the client does not support these ${f} operations, and sent nothing`,
  ]);
}

function countLines(run: ReportedRun): Line[] {
  const { results } = run;
  const { invoked, ok, fail, info } = results.operations;
  const latency = latencyLine(results);
  const map = shownMap(results);
  const idle = idleCheckersOf(results.checkers);
  const checkers = checkersLine(
    activeCheckers(results.checkers, idle).map(([name, { verdict }]) => [name, verdict]),
  );
  return [
    [
      `${count(invoked, 'operation')}: ${formatNumber(ok)} ok, ${formatNumber(fail)} failed, ` +
        `${formatNumber(info)} indeterminate`,
      ...(latency === null ? [] : [span('dim', `; ${latency}`)]),
      ...rateSpans(run),
    ],
    ...notOfferedLines(results),
    ...trafficLines(results),
    ...(checkers.length === 0 ? [] : [checkers]),
    ...idleTexts(idle).map((text) => [text]),
    ...checkNotes(results).map((text) => [`checked: ${text}`]),
    ...(map === null ? [] : [[`cluster  ${describeMap(map)}`]]),
    ...[
      ...scenarioNotes(run.spec, results),
      ...failoverNotes(results),
      ...recoveryNotes(results),
      ...attemptNotes(results),
      ...unusedServiceNotes(results),
    ].map(({ text, isWarning }): Line => [isWarning ? span('unknown', text) : text]),
  ];
}

/** The numbers by which Maelstrom programs are graded. */
function trafficLines({ messages, availability = null }: RunResults): Line[] {
  if (messages === undefined || availability === null) return [];
  const text = ({ sent, perOperation }: Traffic, what: string): string =>
    `${formatNumber(sent)} ${what} (${perOperation?.toFixed(1)} per operation)`;
  // Rounded down, so that 100 % means every operation.
  const percent = Math.floor(availability * 10_000 + 1e-9) / 100;
  return [
    [`messages: ${text(messages.servers, 'between servers')}, ${text(messages.all, 'in total')}`],
    [`availability: ${percent} %`],
  ];
}

/** What was broken that the system takes for granted. */
function outsideLines({ spec, results }: ReportedRun): Line[] {
  return (results.outsidePromise ?? []).map((that) => [
    span('unknown', 'outside its guarantees: '),
    `${spec.system} assumes that ${that}`,
  ]);
}

/** The reasons, gaps and warnings, the weightiest first. Beside a violation, the reasons are dimmed. */
function caveatLines(results: RunResults): Line[] {
  const reasons = abridgedDoubts(otherDoubts(results)).map(({ code, text }) => [
    span(results.verdict === 'unknown' ? 'unknown' : 'dim', `${code}: `),
    text,
  ]);
  const causes = results.verdict === 'unknown' ? (results.causes ?? []) : [];
  return [
    ...reasons,
    ...[...new Set(causes.map(({ text }) => text))].map((text) => [
      span('strong', 'Cause'),
      `: ${text}`,
    ]),
    ...terminalWarnings(results).map(warningLine),
  ];
}

function faultTable({ results }: ReportedRun): Line[] {
  return [
    [span('heading', 'Faults')],
    ...faultLines(results.faults, true).map((line) => indent(line, 2)),
  ];
}

/**
 * One line for a run among several: the verdict, what it was, and the first thing wrong with it.
 */
export function summaryLine(name: string, results: RunResults): Line {
  const [finding] = findingsOf(results);
  const [doubt] = results.doubts;
  const detail =
    finding !== undefined
      ? (diagnosisSummary(results) ?? `${finding.anomaly.kind}: ${finding.anomaly.summary}`)
      : ((doubt && codedText(doubt)) ??
        count(results.operations.invoked, 'operation') +
          limitsSuffix(results.verdict, results.warnings));
  return [span(results.verdict, results.verdict.padEnd(7)), `  ${name}  `, span('dim', detail)];
}
