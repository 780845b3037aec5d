// The first screen of a run's report: each finding with its cause, strip and witness, or the reasons
// for `unknown`, and the command that reproduces the run.

import { formatMoment } from '../../base/duration.ts';
import { unreachable } from '../../base/errors.ts';
import { count, formatNumber } from '../../base/text.ts';
import type { RunResults } from '../../results/run.ts';
import { adviceOfRun, causeText, findingsOfRun } from '../../run/findings/findings.ts';
import { describeMap } from '../../system/cluster-map.ts';
import { checkerName, INSIDE } from '../../system/invariant.ts';
import { codedText } from '../../verdict/coded-text.ts';
import { idleCheckersOf } from '../../verdict/idle-checkers.ts';
import { idOf } from '../../verdict/outcome.ts';
import { isGap } from '../../verdict/weight.ts';
import {
  type Account,
  accountOf,
  explainedFindings,
  findingsOf,
  leadingFindings,
} from '../failure/account.ts';
import type { Finding } from '../failure/anomaly-details.ts';
import { clientSuspicions, otherDoubts } from '../failure/client-suspicion.ts';
import { diagnosedFindings } from '../failure/diagnoses.ts';
import { abridgedDoubts, type FaultsThen } from '../faults.ts';
import { attemptNotes } from '../overview/attempts.ts';
import { checkNotes } from '../overview/check-notes.ts';
import { shownMap } from '../overview/cluster.ts';
import { failoverNotes } from '../overview/failovers.ts';
import { activeCheckers } from '../overview/idle-checkers.ts';
import { latencyLine } from '../overview/latency.ts';
import { recoveryNotes } from '../overview/recovery.ts';
import { listedWarnings } from '../overview/run-warnings.ts';
import { scenarioNotes } from '../overview/scenarios.ts';
import { unusedServiceNotes } from '../overview/unused-services.ts';
import { diagnosisText, unclassifiedParagraphs } from './diagnosis.ts';
import { faultGroup, faultList } from './fault-list.ts';
import { causeBlock, findingId, stripsFigure } from './finding.ts';
import { type Content, type Markup, markup, nothing } from './markup.ts';
import { operationsTable } from './operations-table.ts';
import type { ReportData } from './report-data.ts';

export function storySection(data: ReportData): Markup {
  return markup`
<section id="story" class="story" aria-label="What happened">
${storyOf(data)}${checkList(data)}${noteParagraphs(data)}
${repeatBlock(data.repeat)}${(data.next ?? []).map(({ label, command }) => markup`<p class="hint">${label}: <code>${command}</code></p>`)}
</section>`;
}

function checkList({ results }: ReportData): Content {
  const items = (results === null ? [] : checkNotes(results)).map(
    (text) => markup`<li>Checked: ${text}</li>`,
  );
  return items.length === 0 ? nothing : markup`<ul aria-label="What the checks saw">${items}</ul>`;
}

function otherViolations({ results }: ReportData): Content {
  return (results === null ? [] : explainedFindings(results).slice(1)).map(
    ({ checker, anomaly }, index) =>
      markup`<dt>Also violated</dt><dd><a href="#anomaly-${index + 2}">${checkerName(checker)}</a>: ${anomaly.summary}</dd>`,
  );
}

function noteParagraphs({ test, results }: ReportData): Content {
  if (results === null) return nothing;
  const warnings = listedWarnings(results).map(
    (each) => markup`<p><b>${isGap(each) ? 'Gap' : 'Warning'}:</b> ${codedText(each)}</p>`,
  );
  const notes = [
    ...scenarioNotes(test.spec, results),
    ...failoverNotes(results),
    ...recoveryNotes(results),
    ...attemptNotes(results),
    ...unusedServiceNotes(results),
  ].map(
    ({ text, isWarning }) =>
      markup`<p>${isWarning ? markup`<b>Warning.</b> ` : nothing}${sentence(text)}</p>`,
  );
  const map = shownMap(results);
  const cluster = map === null ? [] : [markup`<p><b>Cluster:</b> ${describeMap(map)}.</p>`];
  return [...warnings, ...cluster, ...notes];
}

function storyOf(data: ReportData): Content {
  const { results } = data;
  if (results === null) {
    return markup`<p class="lead">Ordeal stopped before it checked this run. Run <code>ordeal check</code> to check the recorded history.</p>`;
  }
  if (findingsOf(results).length > 0) return brokenStory(results, data);
  const checked = checkedSentence(data);
  const outside = (results.outsidePromise ?? []).map(
    (that) => markup`<p>${outsideSentence(data, that)}</p>`,
  );
  if (results.verdict === 'valid') return markup`<p class="lead">${checked}</p>${outside}`;
  return markup`
<p class="lead">No checker found a violation, but the run is inconclusive: <i>unknown</i> does not mean valid. ${count(results.doubts.length, 'reason')}:</p>
<ul class="doubts">${reasonItems(results)}</ul>
<p>${checked}</p>${outside}`;
}

/** Several reasons can have the same cause, which then follows the first. */
function reasonItems(results: RunResults): Content {
  const reasons = abridgedDoubts(results.doubts);
  const causes = reasons.map(({ code }) => causeText(results, code));
  return reasons.map(({ code, text }, index) => {
    const cause = causes.indexOf(causes[index]) === index && causeBlock(causes[index]);
    return markup`<li><b>${code}</b>: ${text}${cause}</li>`;
  });
}

function outsideSentence({ test }: ReportData, that: string): string {
  return `The faults were outside the system's guarantees: ${test.spec.system} assumes that ${that}.`;
}

/** The findings that get a strip, in the terminal's order: the first, then the other diagnoses. */
export function storyFindings(results: RunResults): readonly Finding[] {
  const [first = findingsOf(results)[0], ...others] = leadingFindings(results);
  return first === undefined ? [] : [first, ...others.filter(({ diagnosis }) => diagnosis)];
}

/** The advice for a finding without a strip follows the first one. Each sentence is given once. */
function adviceOf(finding: Finding, results: RunResults): readonly string[] {
  const ids = storyFindings(results).map(findingId);
  const all = findingsOfRun(results);
  const ownerOf = (text: string): string | undefined =>
    ids.find((id) => all.some((each) => idOf(each) === id && each.advice?.includes(text))) ??
    ids[0];
  return adviceOfRun(results).filter((text) => ownerOf(text) === findingId(finding));
}

/** `details` are further rows of its list. */
function findingBlock(
  { finding, sentences, operations, hidden }: Account,
  results: RunResults,
  { strips }: ReportData,
  details: Content = null,
): Markup {
  const id = findingId(finding);
  const advice = adviceOf(finding, results);
  return markup`
<div class="finding"><p class="lead">${finding.diagnosis ? diagnosisText(finding.diagnosis) : (sentences[0] ?? '')}</p>
${causeBlock(causeText(results, id))}${stripsFigure(strips?.get(id))}
<dl class="account">
${operations.length > 0 && markup`<dt>History</dt><dd>${hidden > 0 && markup`<p class="hint">The most recent operations; see the explanation for ${count(hidden, 'earlier operation')}.</p>`}${operationsTable(operations)}</dd>`}
${advice.length > 0 && markup`<dt>Advice</dt><dd>${advice.map((text) => markup`<div>${text}</div>`)}</dd>`}
<dt>Id</dt><dd><code>${id}</code></dd>${details}
</dl></div>`;
}

function brokenStory(results: RunResults, data: ReportData): Content {
  const blocks = storyFindings(results).map((finding, index) => {
    const account = accountOf(finding, results, data.history);
    return findingBlock(account, results, data, index === 0 && detailRows(account, results, data));
  });
  return [
    clientSuspicions(results).map((text) => markup`<p class="lead">${text}</p>`),
    blocks,
    diagnosedFindings(results).length > 0 && unclassifiedParagraphs(results),
  ];
}

/** The account may be of a diagnosis, and not of the checkers' first anomaly. */
function detailRows(account: Account, results: RunResults, data: ReportData): Content {
  const { bugs } = data;
  const { promise } = account;
  const [{ anomaly, checker } = account.finding, ...rest] = findingsOf(results);
  const others = rest.length;
  const hasKey = anomaly.key !== undefined && anomaly.key === account.finding.anomaly.key;
  const kind = markup`<a href="#anomaly-1">${anomaly.kind}</a>, found by the checker <i>${checkerName(checker)}</i>`;
  return markup`
<dt>Anomaly</dt><dd>${hasKey && markup`key <b>${anomaly.key}</b>: `}${kind}${
    others === 0
      ? nothing
      : markup`; <a href="#anomalies">${count(others, 'more anomaly', 'more anomalies')}</a>`
  }</dd>
${insideRow(account)}
${account.faultGroups === undefined ? markup`<dt>Active faults</dt><dd>${faultsContent(account.faults, data)}</dd>` : markup`<dt>Faults</dt><dd>${account.faultGroups.map(faultGroup)}</dd>`}${otherViolations(data)}
${promise === null ? nothing : markup`<dt>Violated guarantee</dt><dd>${sentence(promise)}</dd>`}
${(results.outsidePromise ?? []).map((that) => markup`<dt>Not guaranteed</dt><dd>${outsideSentence(data, that)}</dd>`)}
${bugs.map((bug) => markup`<dt>Planted bug</dt><dd><b>${bug.name}</b> was enabled. ${bug.breaks}</dd>`)}
${
  otherDoubts(results).length === 0
    ? nothing
    : markup`<dt>Caveats</dt><dd>${abridgedDoubts(otherDoubts(results)).map((each) => markup`<div>${codedText(each)}</div>`)}This does not invalidate the violation.</dd>`
}`;
}

/** What broke inside before a client saw something; where none did, the sentence above says it. */
function insideRow({ finding, inside }: Account): Content {
  if (inside === null || finding.checker === INSIDE) return nothing;
  const { time, kind, summary } = inside;
  return markup`<dt>Internal invariant</dt><dd>At ${formatMoment(time)}: <b>${kind}</b>: ${sentence(summary)}</dd>`;
}

function faultsContent(then: FaultsThen, { results }: ReportData): Content {
  switch (then.when) {
    case 'none-planned':
      return results?.faults.length
        ? markup`Not determined: the anomaly names no operation. See <a href="#faults">all faults</a>.`
        : 'None: the run had no faults.';
    case 'not-yet':
      return 'None: no fault had been injected yet.';
    case 'before':
    case 'then':
      return markup`${then.when === 'before' ? 'None. The most recent fault:' : nothing}${faultList(then.faults)}`;
    default:
      return unreachable(then);
  }
}

function checkedSentence({ results, test }: ReportData): string {
  if (results === null) return '';
  const { invoked, ok, fail, info } = results.operations;
  const names = activeCheckers(results.checkers, idleCheckersOf(results.checkers))
    .filter(([name]) => name !== 'stats')
    .map(([name, { verdict }]) => `${checkerName(name)} reports ${verdict}`);
  const faults = results.faults.length === 0 ? 'no faults' : count(results.faults.length, 'fault');
  const latency = latencyLine(results);
  return (
    `${count(invoked, 'operation')} under ${faults}: ${formatNumber(ok)} ok, ${formatNumber(fail)} failed, ` +
    `${formatNumber(info)} indeterminate${latency === null ? '' : `; ${latency}`}. ` +
    `${names.length === 0 ? `No checker ran for ${test.spec.workload}` : sentence(names.join(', '))}`
  );
}

function repeatBlock(command: string): Markup {
  return markup`
<div class="repeat"><h2 id="repeat-title">Repeat</h2>
<pre tabindex="0" aria-labelledby="repeat-title"><code id="repeat">${command}</code></pre><span data-app="copy"></span></div>`;
}

function sentence(text: string): string {
  const first = text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(first) ? first : `${first}.`;
}
