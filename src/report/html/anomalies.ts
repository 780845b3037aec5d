// The explanation of each anomaly: drawn where there is a drawing for it, and in words.

import type { Anomaly } from '../../../checkers/checker.ts';
import { formatMoment } from '../../base/duration.ts';
import { clip, count } from '../../base/text.ts';
import type { RunResults } from '../../results/run.ts';
import { checkerName } from '../../system/invariant.ts';
import { findingsOf } from '../failure/account.ts';
import {
  type CommitDetails,
  type CycleDetails,
  commitDetails,
  contradictionReasons,
  cycleDetails,
  type ExitDetails,
  exitDetails,
  type Finding,
  holdDetails,
  insideDetails,
  type LinearizabilityDetails,
  linearizabilityDetails,
  ruleDetails,
  type ShownInside,
} from '../failure/anomaly-details.ts';
import { heldTwice } from '../failure/held-twice.ts';
import { logsOfRequests } from '../failure/request-logs.ts';
import { faultGroupsOf } from '../failure/rule-faults.ts';
import {
  type NodeSuffix,
  nodeSuffixes,
  type Operation,
  operationsAt,
  processText,
} from '../operations.ts';
import { requestBlocks } from './calls-section.ts';
import { cycleDrawing } from './drawings/cycle.ts';
import { holdsDrawing } from './drawings/holds.ts';
import { intervalsDrawing } from './drawings/intervals.ts';
import { faultGroup } from './fault-list.ts';
import { type Content, type Markup, markup, nothing } from './markup.ts';
import { operationsTable } from './operations-table.ts';
import type { LogLine, ReportData } from './report-data.ts';

/** Explained one by one; of more there is a count. */
export const EXPLAINED_MAX = 24;
const CYCLE_LABEL_MAX = 27;

interface AnomalyData extends Pick<ReportData, 'results' | 'history' | 'requestLogs'> {
  /** Set for a history file, whose report shows the order of events and no times. */
  readonly isFile?: true;
}

export function anomaliesSection(data: AnomalyData): Markup {
  const { results } = data;
  const findings = results === null ? [] : findingsOf(results);
  if (results === null || findings.length === 0) return nothing;
  const more = findings.length - EXPLAINED_MAX;
  return markup`
<section id="anomalies" aria-labelledby="anomalies-title">
<h2 id="anomalies-title">${findings.length === 1 ? 'Why this is a violation' : `Why these are violations: ${count(findings.length, 'anomaly', 'anomalies')}`}</h2>
${findings.slice(0, EXPLAINED_MAX).map((finding, index) => anomalyBlock(finding, index, data, results))}
${more > 0 ? markup`<p>${count(more, 'more anomaly', 'more anomalies')} in ${data.isFile ? 'the output of --json' : 'results.json'}.</p>` : nothing}
</section>`;
}

function anomalyBlock(
  finding: Finding,
  index: number,
  data: AnomalyData,
  results: RunResults,
): Markup {
  const { anomaly, checker } = finding;
  const inside = insideDetails(finding);
  const exit = exitDetails(finding);
  const special = inside !== null ? insideTable(inside) : exit && exitLog(exit);
  const operations = operationsAt(data.history, anomaly.ops);
  const linear = linearizabilityDetails(anomaly);
  const isOpen = index === 0 || ruleDetails(anomaly) !== null;
  const byId = logsOfRequests(anomaly, data.requestLogs ?? []);
  return markup`
<details class="anomaly" id="anomaly-${index + 1}"${isOpen ? markup` open` : nothing}>
<summary><b>${anomaly.kind}</b> <span class="hint">${checkerName(checker)}</span> ${shortly(anomaly, linear)}</summary>
${requestBlocks(anomaly, results.faults)}${special ?? drawingOf(anomaly, linear, operations, data, results)}
${linear?.indexed === true || special !== null ? nothing : operationsTable(operations, !data.isFile)}
${faultGroupsOf(anomaly, operations, results.faults).map(faultGroup)}${logBlock('Log lines of these requests', byId)}
</details>`;
}

function exitLog({ node, lastLines }: ExitDetails): Markup {
  if (lastLines.length === 0) return nothing;
  const title = `Last log lines of ${node}`;
  return markup`
<h3>${title}</h3>
<pre class="log" tabindex="0" aria-label="${title}">${lastLines.map((line) => markup`${line}\n`)}</pre>`;
}

/** On one line, what it is about. */
function shortly(anomaly: Anomaly, linear: LinearizabilityDetails | null): string {
  const { key, summary } = anomaly;
  const holds = holdDetails(anomaly);
  if (holds !== null) return heldTwice(holds, key);
  const where = key === undefined ? '' : `key ${key}: `;
  return linear?.indexed === true ? `${where}${linear.failing.text}` : `${where}${summary}`;
}

function drawingOf(
  anomaly: Anomaly,
  linear: LinearizabilityDetails | null,
  operations: readonly Operation[],
  data: AnomalyData,
  results: RunResults,
): Content {
  if (linear?.indexed === true) return linearizabilityContent(linear, data, results);
  const cycle = cycleDetails(anomaly);
  if (cycle !== null) return cycleContent(cycle, operations);
  const holds = holdDetails(anomaly);
  const commit = commitDetails(anomaly);
  return markup`
${linear === null ? nothing : markup`<p>${capital(linear.reason)}.</p>`}
${holds === null ? nothing : holdsDrawing(holds)}
${reasonsList(contradictionReasons(anomaly))}
${intervalsDrawing(operations, results.faults, null, !data.isFile)}
${commit === null ? nothing : commitTable(commit)}`;
}

/** Each line with those that are indented below it. */
function reasonsList(lines: readonly string[]): Content {
  if (lines.length === 0) return nothing;
  const starts = [...lines.keys()].filter((i) => !lines[i]!.startsWith('  '));
  const below = (start: number, i: number) =>
    lines.slice(start + 1, starts[i + 1]).map((line) => line.slice(2));
  return markup`<ol class="edges">${starts.map((start, i) => markup`<li>${lines[start]!}${reasonsList(below(start, i))}</li>`)}</ol>`;
}

function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

function linearizabilityContent(
  details: LinearizabilityDetails,
  data: AnomalyData,
  results: RunResults,
): Content {
  const core = operationsAt(
    data.history,
    details.core.flatMap((each) => [each.invokeIndex, each.completionIndex]),
  );
  const listed = [...details.steps, ...details.pending].map(
    ({ operation }) => operation.invokeIndex,
  );
  const on = nodeSuffixes(data.history, listed);
  return markup`
<p>These operations contradict one another: ${details.reason}.</p>
${intervalsDrawing(core, results.faults, details.failing.invokeIndex, !data.isFile)}
<p>The history of this key stops being linearizable when <b>${details.failing.text}</b> (#${details.failing.invokeIndex}) returns, after ${details.prefixOperations} of ${count(details.operations, 'operation')} (model ${details.model}).</p>
${details.steps.length === 0 ? nothing : prefixTable(details, on)}
${details.pending.length === 0 ? nothing : pendingList(details, on)}`;
}

function prefixTable({ steps, omittedSteps }: LinearizabilityDetails, on: NodeSuffix): Content {
  return markup`
<details><summary>The longest valid order, with the state after each step</summary>
<div class="scroll" tabindex="0" role="group" aria-label="Longest valid order"><table>
<thead><tr><th scope="col">Step</th><th scope="col">Operation</th><th scope="col">Process</th><th scope="col">Event</th><th scope="col">Resulting state</th></tr></thead>
<tbody>${steps.map(({ operation, state }, index) => markup`<tr data-op="${operation.invokeIndex}"><td class="n">${omittedSteps + index + 1}</td><th scope="row" class="what">${operation.text}</th><td>${operation.process}${on(operation.invokeIndex)}</td><td>#${operation.invokeIndex}</td><td class="what">${state}</td></tr>`)}</tbody>
</table></div></details>`;
}

function pendingList({ pending, finalState }: LinearizabilityDetails, on: NodeSuffix): Content {
  const from = finalState === null ? nothing : markup` from state <b>${finalState}</b>`;
  return markup`
<p>The order cannot be extended. No pending operation can come next${from}:</p>
<ul class="pending">${pending.map(({ operation, reason }) => markup`<li data-op="${operation.invokeIndex}"><b>${operation.text}</b> (#${operation.invokeIndex}, process ${operation.process}${on(operation.invokeIndex)}): ${reason}.</li>`)}</ul>`;
}

function cycleContent({ cycle, steps }: CycleDetails, operations: readonly Operation[]): Content {
  const about = (event: number): string => {
    const found = operations.find(
      ({ invoke, completion }) => invoke.index === event || completion?.index === event,
    );
    return found === undefined ? '' : clip(processText(found), CYCLE_LABEL_MAX);
  };
  const nodes = cycle.map((event) => ({ name: `#${event}`, about: about(event) }));
  return markup`
${cycleDrawing(nodes, steps)}
<ol class="edges">${steps.map((step) => markup`<li>#${step.from} comes before #${step.to} (${relationWords[step.relation] ?? step.relation}), because ${step.text}.</li>`)}</ol>
<p>Each transaction must precede the next, and the last must precede the first, so no valid order exists.</p>`;
}

const relationWords: Readonly<Record<string, string>> = {
  ww: 'write–write: the second overwrote a write of the first',
  wr: 'write–read: the second read a write of the first',
  rw: 'read–write: the first did not see a write of the second',
  process: 'same process',
  realtime: 'real time: the first completed before the second began',
};

function commitTable({ transaction, outcome, participants }: CommitDetails): Markup {
  const told =
    outcome === 'committed' || outcome === 'aborted'
      ? `The client received the result that ${transaction} ${outcome === 'committed' ? 'committed' : 'aborted'}.`
      : `The client never received the result of ${transaction}.`;
  const state = (applied: boolean | null): string =>
    applied === null ? 'not inspected' : applied ? '● applied' : '○ not applied';
  return markup`
<p>${told} After recovery, the participants report:</p>
<div class="scroll" tabindex="0" role="group" aria-label="Participants of the transaction"><table class="participants">
<thead><tr><th scope="col">Participant</th><th scope="col">Effect</th><th scope="col">Recorded decision</th></tr></thead>
<tbody>${participants.map(({ participant, applied, decision }) => markup`<tr><th scope="row">${participant}</th><td class="${applied === null ? 'info' : applied ? 'ok' : 'fail'}">${state(applied)}</td><td>${decision ?? 'none'}</td></tr>`)}</tbody>
</table></div>`;
}

/** A broken invariant: who was concerned, and the values that show it. */
function insideTable({ promise, source, time, nodes, values }: ShownInside): Markup {
  const rows = [['First seen', formatMoment(time)], ['Nodes', nodes.join(', ')], ...values];
  return markup`
<p>${promise}${source === null ? nothing : markup` <span class="hint">${source}</span>`}</p>
<div class="scroll" tabindex="0" role="group" aria-label="Details of the violation"><table>
<tbody>${rows.map(([name = '', value = '']) => markup`<tr><th scope="row">${name}</th><td>${value}</td></tr>`)}</tbody>
</table></div>`;
}

function logBlock(title: string, lines: readonly Omit<LogLine, 'level'>[]): Markup {
  if (lines.length === 0) return nothing;
  return markup`
<h3>${title}</h3>
<pre class="log" tabindex="0" aria-label="${title}">${lines.map(
    (
      line,
    ) => markup`${formatMoment(line.time).padStart(9)}  ${line.node.padEnd(4)} ${line.event.padEnd(20)} ${line.text}
`,
  )}</pre>`;
}
