// `ordeal explain`: the account of a run for the terminal, longer than what a run prints at its
// end: also why the operations cannot be put in order, and what else was found.

import type { OverTime } from '../../../checkers/checker.ts';
import { formatMoment } from '../../base/duration.ts';
import { count } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { History } from '../../history/types.ts';
import type { Origin } from '../../run/findings/origin.ts';
import { explainedFindings, findingsOf, leadingFindings } from '../failure/account.ts';
import {
  commitDetails,
  cycleDetails,
  eventsOf,
  type Finding,
  holdDetails,
  insideDetails,
  linearizabilityDetails,
} from '../failure/anomaly-details.ts';
import { codeAccountOf } from '../failure/call-sites.ts';
import { isDiagnosed } from '../failure/diagnoses.ts';
import { FUTURES_EXPLAINED, NO_BRANCHES, originSentences } from '../failure/origin.ts';
import { logsOfRequests, type RequestLogLine } from '../failure/request-logs.ts';
import {
  labelOf,
  WITNESS_TITLE,
  type WitnessContext,
  type WitnessEvent,
  witnessLegend,
} from '../failure/witness.ts';
import { indent, type Line, type Style, span } from '../line.ts';
import { type NodeSuffix, nodeSuffixes } from '../operations.ts';
import { type ReportedRun, verdictLines } from './terminal.ts';
import { explain, headline } from './terminal-failure.ts';
import { nodeLines } from './terminal-nodes.ts';

const STEPS_SHOWN = 12;
const OTHERS_SHOWN = 10;

/** What broke, and why that cannot be. */
export function accountLines(
  run: ReportedRun,
  logs: readonly RequestLogLine[],
  witness: WitnessContext,
): Line[] {
  const { results, history, bugs } = run;
  const explained = explainedFindings(results);
  const [first] = explained;
  const others = findingsOf(results)
    .slice(explained.length)
    .filter(({ checker }) => !isDiagnosed(results.checkers[checker]));
  const isShown = leadingFindings(results).some(({ anomaly }) => anomaly === first?.anomaly);
  const broken =
    first === undefined
      ? []
      : [
          [],
          ...explain(results, history, bugs),
          ...witnessLines(witness),
          ...whyLines(first, history, isShown),
          ...otherLines(others),
        ];
  const nodes = nodeLines(results).map((line) => indent(line, 2));
  return [
    ...verdictLines(run),
    ...nodes,
    ...broken,
    ...explained.flatMap((each) => logLines(each, logs)),
  ];
}

function logLines({ checker, anomaly }: Finding, logs: readonly RequestLogLine[]): Line[] {
  const lines = logsOfRequests(anomaly, logs);
  if (lines.length === 0) return [];
  return [
    [],
    [span('heading', 'Log lines of the requests'), ` (${checker}, ${anomaly.kind})`],
    ...lines.map(({ time, node, text }) =>
      indent([span('dim', `${formatMoment(time)}  ${node}  `), text], 2),
    ),
  ];
}

/** `unless`: why nothing was found out of the origin. */
export function originLines(
  found: Origin | { readonly unless: string },
  faults: readonly FaultRecord[],
): Line[] {
  const lines: readonly Line[] =
    'unless' in found
      ? [[`not determined: ${found.unless}`]]
      : [
          ...originSentences(found, faults).map((sentence): Line => [sentence]),
          [span('dim', found.curve.length > 0 ? FUTURES_EXPLAINED : NO_BRANCHES)],
        ];
  const code = 'unless' in found ? [] : codeLines(found, faults);
  return [[], [span('heading', 'Root cause')], ...lines.map((line) => indent(line, 2)), ...code];
}

function codeLines(origin: Origin, faults: readonly FaultRecord[]): Line[] {
  const code = codeAccountOf(origin, faults);
  if (code === null) return [];
  return [
    [],
    [span('heading', 'In your code')],
    indent([span('strong', code.title)], 2),
    ...code.steps.map(({ when, text }) => indent([span('dim', `${when}  `), text], 2)),
  ];
}

/** The metrics of nodes that moved most around it. */
export function movedLines(moved: readonly OverTime[]): Line[] {
  if (moved.length === 0) return [];
  return [
    [],
    [span('heading', 'Largest metric changes')],
    ...moved.map(({ title }): Line => ['  ', title]),
  ];
}

const EVENT_STYLES: Readonly<Record<WitnessEvent['type'], Style>> = {
  witness: 'strong',
  fault: 'unknown',
  role: 'plain',
  log: 'plain',
};

function witnessLines(context: WitnessContext): Line[] {
  const events = context.periods.flat();
  if (events.length === 0) return [];
  const column = (textOf: (event: WitnessEvent) => string): typeof textOf => {
    const width = Math.max(...events.map((event) => textOf(event).length));
    return (event) => textOf(event).padEnd(width);
  };
  const columns = [
    column(({ time }) => formatMoment(time)),
    column(({ node = '' }) => node),
    column(labelOf),
  ];
  const lineOf = (event: WitnessEvent): Line => [
    span('dim', `  ${columns.map((cell) => cell(event)).join('  ')}  `),
    span(EVENT_STYLES[event.type], event.text),
  ];
  return [
    [],
    [span('heading', WITNESS_TITLE), span('dim', ` (${witnessLegend(context)})`)],
    ...context.periods.flatMap((period) => [[], ...period.map(lineOf)]).slice(1),
  ];
}

/** After a diagnosis, the checker's own anomaly has not been shown yet. */
function whyLines(finding: Finding, history: History, isShown: boolean): Line[] {
  const { anomaly } = finding;
  const isIndexed = linearizabilityDetails(anomaly)?.indexed ?? true;
  const on = nodeSuffixes(history, isIndexed ? eventsOf(anomaly) : []);
  const lines = [
    ...(isShown ? [] : [headline(anomaly)]),
    ...insideLines(finding),
    ...linearizabilityLines(anomaly, on),
    ...cycleLines(anomaly, on),
    ...commitLines(anomaly),
    ...holdLines(anomaly),
  ];
  if (lines.length === 0) return [];
  return [
    [],
    [span('heading', 'Why this is a violation')],
    ...lines.map((line) => indent(line, 2)),
  ];
}

type Anomaly = Finding['anomaly'];

function linearizabilityLines(anomaly: Anomaly, on: NodeSuffix): Line[] {
  const details = linearizabilityDetails(anomaly);
  if (details === null) return [];
  const { steps, omittedSteps, pending, failing, prefixOperations, operations } = details;
  const shown = steps.slice(-STEPS_SHOWN);
  const before = omittedSteps + steps.length - shown.length;
  return [
    [
      `the history stops being linearizable when ${failing.text} returns, after ${prefixOperations} of ${count(operations, 'operation')}`,
    ],
    ...(shown.length === 0 ? [] : [['the longest valid order ends with:'] as Line]),
    ...(before > 0 ? [[span('dim', `  … ${count(before, 'earlier operation')}`)] as Line] : []),
    ...shown.map(
      ({ operation, state }): Line => [
        `  ${operation.text.padEnd(24)} `,
        span('dim', `process ${operation.process}${on(operation.invokeIndex)}, resulting state `),
        state,
      ],
    ),
    ...(pending.length === 0 ? [] : [['no pending operation can come next:'] as Line]),
    ...pending.map(
      ({ operation, reason }): Line => [
        '  ',
        span('strong', operation.text),
        ` (process ${operation.process}${on(operation.invokeIndex)}): ${reason}`,
      ],
    ),
  ];
}

function cycleLines(anomaly: Anomaly, on: NodeSuffix): Line[] {
  const steps = cycleDetails(anomaly)?.steps ?? [];
  return steps.map((step, index) => [
    `T${index + 1} (operation ${step.from}${on(step.from)}) comes before T${((index + 1) % steps.length) + 1} (operation ${step.to}${on(step.to)}): `,
    span('strong', step.relation),
    `, because ${step.text}`,
  ]);
}

function commitLines(anomaly: Anomaly): Line[] {
  const details = commitDetails(anomaly);
  if (details === null) return [];
  const { transaction, outcome, participants } = details;
  return [
    [
      `the client's result for ${transaction} was ${outcome ?? 'unknown'}; the participants report:`,
    ],
    ...participants.map(({ participant, applied, decision }): Line => {
      const effect =
        applied === null ? 'not inspected' : applied ? 'applied it' : 'did not apply it';
      return [`  ${participant.padEnd(14)} ${effect}; recorded decision: ${decision ?? 'none'}`];
    }),
  ];
}

function holdLines(anomaly: Anomaly): Line[] {
  const holds = holdDetails(anomaly) ?? [];
  return holds.map(({ owner, from, until }) => [
    `${owner} held the lock from ${formatMoment(from)} to ${formatMoment(until)}`,
  ]);
}

function insideLines(finding: Finding): Line[] {
  const details = insideDetails(finding);
  if (details === null) return [];
  const { source, nodes, values } = details;
  return [
    [`nodes involved: ${nodes.join(', ')}`],
    ...values.map(([name, value]): Line => [`${name}: `, value]),
    ...(source === null ? [] : [[`source: ${source}`] as Line]),
  ];
}

function otherLines(others: readonly Finding[]): Line[] {
  if (others.length === 0) return [];
  const more = others.length - OTHERS_SHOWN;
  return [
    [],
    [span('heading', 'Also found')],
    ...others.slice(0, OTHERS_SHOWN).map(({ anomaly }) => indent(headline(anomaly), 2)),
    ...(more > 0 ? [[span('dim', `  … and ${more} more in results.json`)] as Line] : []),
  ];
}
