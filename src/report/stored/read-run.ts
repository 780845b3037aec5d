// Reads a stored run into what its report is made from. Nothing but the run's folder is looked at,
// so a report can be made again at any time, and of a run whose harness was killed.

import { join } from 'node:path';
import { systems } from '../../../systems/index.ts';
import { count } from '../../base/text.ts';
import type { RunResults } from '../../results/run.ts';
import {
  RunFile,
  readStoredOrigin,
  readStoredPlan,
  readStoredRun,
  readStoredTest,
  type StoredRun,
} from '../../run/stored/stored-run.ts';
import { nodeNames } from '../../system/node-names.ts';
import { withEarlierGaps } from '../../verdict/untested/earlier-runs.ts';
import { violationSpan, violationWithin } from '../failure/violation-time.ts';
import { findingId } from '../html/finding.ts';
import { storyFindings } from '../html/first-screen.ts';
import { spanText } from '../html/overview-section.ts';
import type { ReportData } from '../html/report-data.ts';
import { withReplyNodes } from '../html/witness-marks.ts';
import { nextSteps } from '../next-steps.ts';
import { allMetrics, movedMost } from '../overview/metrics.ts';
import { overTimeOf, overTimeWithin } from '../overview/over-time.ts';
import { commandLine } from '../repeat-command.ts';
import { isLongRun, REPORT_LIMITS, type ReportLimits } from './long-run.ts';
import { nodeActivity } from './node-activity.ts';
import {
  readClocks,
  readMetrics,
  readNodeLogs,
  readRequestLogs,
  readStatuses,
} from './node-lines.ts';
import { packWithin } from './pack-operations.ts';
import { readFindingStrips } from './read-finding-strips.ts';
import { readMessages } from './read-messages.ts';
import { type Operations, readAllOperations, readSomeOperations } from './read-operations.ts';
import { readWitnessContext } from './read-witness.ts';
import { lastEvent } from './stored-events.ts';
import { storedRepeat } from './stored-repeat.ts';

/** The detailed part of a long run keeps its values whole up to this compressed size. */
const DETAIL_BYTES = 1e6;

export interface ReportOptions {
  /** Shows only the time around this one in detail; nanoseconds since the start of the run. */
  readonly atNs?: number;
  /** Shows even a long run in full detail. */
  readonly full?: boolean;
  /** The content of `results.json`, if the caller has it: thousands of faults make it large. */
  readonly results?: RunResults | undefined;
  readonly limits?: ReportLimits;
}

/** `shownDirectory`: the run's folder as people are to read it, for the repeat command. */
export function readReportData(
  directory: string,
  shownDirectory: string,
  options: ReportOptions = {},
): ReportData {
  const { atNs, full = false, limits = REPORT_LIMITS } = options;
  const run =
    options.results === undefined
      ? readStoredRun(directory)
      : { directory, test: readStoredTest(directory), results: options.results };
  const { test, results } = run;
  const path = join(directory, RunFile.history);
  const isPartial =
    atNs === undefined ? !full && isLongRun(directory, limits) : lastEvent(path) !== null;
  const operations = isPartial
    ? readSomeOperations(path, results, atNs, limits.detail)
    : readAllOperations(path, results);
  const history = results ? withReplyNodes(operations.history, results) : operations.history;
  const nodes = [...nodeNames(test.spec), ...(test.spares ?? [])];
  const command = commandLine(['report', shownDirectory]);
  return {
    test,
    results: results && withEarlierGaps(results, test.version),
    // A run that was killed early has none.
    plan: readStoredPlan(directory) ?? [],
    origin: readStoredOrigin(directory),
    bugs: bugsOf(run),
    repeat: storedRepeat(test.spec, shownDirectory, test.source?.config),
    history,
    ...(results && {
      next: nextSteps({ spec: test.spec, results, directory: shownDirectory }, test.source?.config),
      witness: readWitnessContext(directory, results, history),
      strips: new Map(
        storyFindings(results).map((finding) => [
          findingId(finding),
          readFindingStrips({ directory, results, nodes }, finding, history),
        ]),
      ),
    }),
    nodes,
    ...(operations.overview && { overview: { ...operations.overview, command } }),
    ...readDetails(run, operations, limits),
  };
}

type Details = Omit<
  ReportData,
  'test' | 'results' | 'plan' | 'origin' | 'bugs' | 'repeat' | 'history' | 'nodes' | 'overview'
>;

/** Everything that was recorded during the operations that the page shows. */
function readDetails(
  { directory, results }: StoredRun,
  { builder, history, endNs, bad, overview, focusNs = 0 }: Operations,
  { messageBytes }: ReportLimits,
): Details {
  const detail = overview?.detail;
  const whole = violationSpan(history, results);
  const span = overview ? violationWithin(overview.detail, whole, overview.violationNs) : whole;
  const operations = packWithin(builder.rows(), builder.clipped, detail && DETAIL_BYTES);
  const logs = readNodeLogs(directory, detail ? focusNs : (span?.from ?? null), detail);
  const statuses = readStatuses(directory, detail);
  const clocks = readClocks(directory, detail);
  const metrics = readMetrics(directory, detail);
  const messages = detail
    ? readMessages(directory, span ?? { from: focusNs, to: focusNs }, {
        detail,
        focusNs,
        bytesMax: messageBytes,
      })
    : readMessages(directory, span);
  const measured = overTimeOf(results).map((each) =>
    detail ? overTimeWithin(each, detail) : each,
  );
  const lastNs = Math.max(endNs, logs.lines.at(-1)?.time ?? 0);
  const omitted = count(logs.omitted, 'log line is', 'log lines are');
  return {
    statuses: statuses.samples,
    activity: nodeActivity(builder.rows(), detail ?? { from: 0, to: lastNs }),
    clocks: clocks.samples,
    overTime: [...measured, ...movedMost(metrics.samples, span, detail?.from)],
    metrics: allMetrics(metrics.samples, detail?.from),
    brokeAtNs: span?.to ?? null,
    logs: logs.lines,
    requestLogs: readRequestLogs(directory, results),
    operations: operations.bytes,
    messages: messages?.bytes ?? null,
    endNs: lastNs,
    leftOut: [
      ...(detail ? [`Details outside ${spanText(detail)} are only in the run directory.`] : []),
      ...unread(RunFile.history, bad),
      ...operations.leftOut,
      ...(logs.omitted > 0 ? [`${omitted} only in the nodes/ directory.`] : []),
      ...unread('the logs in nodes/', logs.bad),
      ...unread(RunFile.status, statuses.bad),
      ...unread(RunFile.clocks, clocks.bad),
      ...unread(RunFile.metrics, metrics.bad),
      ...(messages?.leftOut ?? []),
    ],
  };
}

function unread(file: string, lines: number): string[] {
  return lines > 0 ? [`${count(lines, 'line')} of ${file} could not be read.`] : [];
}

/** A bug that this version no longer knows has no words of its own. */
function bugsOf({ test }: StoredRun): ReportData['bugs'] {
  const known = systems.get(test.spec.system)?.bugs ?? [];
  return known.filter((bug) => test.spec.bugs.includes(bug.name));
}
