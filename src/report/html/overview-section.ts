// The summary of a long run, and the notes that say which part of it the other sections show.

import { formatElapsed, formatMoment } from '../../base/duration.ts';
import { count, formatNumber } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import { leadingFindings } from '../failure/account.ts';
import { faultsByKind } from '../faults.ts';
import { type Operation, operationsAt, type Span } from '../operations.ts';
import { activeShares, overviewDrawing } from './drawings/overview.ts';
import { type Markup, markup, nothing } from './markup.ts';
import { operationsTable } from './operations-table.ts';
import type { Overview } from './overview.ts';
import type { ReportData } from './report-data.ts';

const DISTANT_SHOWN_MAX = 12;

const FOCUS_TEXTS: Readonly<Record<Overview['focus'], string>> = {
  violation: 'the time around the violation',
  end: 'the end of the run',
  requested: 'the time that you requested',
};

export function overviewSection({ overview, results, history, endNs }: ReportData): Markup {
  if (overview === undefined) return nothing;
  const { detail, focus, violationNs, intervals, operations, detailedOperations } = overview;
  const [finding] = results === null ? [] : leadingFindings(results);
  const named = operationsAt(history, finding?.anomaly.ops ?? []);
  const distant = named.filter(
    ({ invoke, completion }) =>
      invoke.time > detail.to || (completion?.time ?? endNs) < detail.from,
  );
  const anomalyTimes = named.map(({ invoke }) => invoke.time).concat(violationNs ?? []);
  const byKind = faultsByKind(results?.faults ?? []);
  const example = Math.floor((distant[0]?.invoke.time ?? endNs / 2) / 1e6) / 1000;
  return markup`
<section id="overview" aria-labelledby="overview-title">
<h2 id="overview-title">The whole run</h2>
<p>This section summarises all ${count(operations, 'operation')} of the run. <b>The sections below it show only ${spanText(detail)} in detail</b>: ${FOCUS_TEXTS[focus]}, with ${count(detailedOperations, 'operation')}.</p>
${overviewDrawing({ overview, endNs, faultsByKind: byKind, anomalyTimes })}
<p class="hint">Each step covers ${formatElapsed(endNs / 1e6 / intervals.length)}. The frame marks the detailed part${anomalyTimes.length > 0 && ', and ▼ marks the events of the first anomaly'}.</p>
${kindsTable(byKind, endNs)}
${distantBlock(distant)}
<p>To see another time in detail, run <code>${overview.command} --at ${example}s</code>. With <code>--full</code> instead, the page shows the whole run in detail.</p>
</section>`;
}

/** For the heading of a section that shows only the detailed part of a long run. */
export function detailNote({ overview }: ReportData): Markup {
  if (overview === undefined) return nothing;
  return markup` <a class="detail-note" href="#overview">${spanText(overview.detail)} only</a>`;
}

export function spanText({ from, to }: Span): string {
  return `${formatMoment(from)} to ${formatMoment(to)}`;
}

function kindsTable(byKind: ReadonlyMap<string, readonly FaultRecord[]>, endNs: number): Markup {
  if (byKind.size === 0) return nothing;
  const rows = [...byKind].map(([kind, faults]) => {
    const [share = 0] = activeShares(faults, endNs, 1);
    const silent = faults.filter(({ evidence }) => !evidence.effective).length;
    const cells = [
      formatNumber(faults.length),
      formatNumber(silent),
      `${(100 * share).toFixed(1)} %`,
    ];
    return markup`<tr><th scope="row"><span class="swatch ${kind}" aria-hidden="true"></span>${kind}</th>${cells.map((cell) => markup`<td class="n">${cell}</td>`)}</tr>`;
  });
  return markup`
<div class="scroll" tabindex="0" role="group" aria-label="Faults of the whole run"><table>
<thead><tr><th scope="col">Kind of fault</th><th scope="col">Injected</th><th scope="col">Without evidence</th><th scope="col">Time active</th></tr></thead>
<tbody>${rows}</tbody>
</table></div>`;
}

function distantBlock(distant: readonly Operation[]): Markup {
  if (distant.length === 0) return nothing;
  const more = distant.length - DISTANT_SHOWN_MAX;
  return markup`
<h3>Operations of the anomaly outside the detailed part</h3>
${operationsTable(distant.slice(0, DISTANT_SHOWN_MAX))}
${more > 0 && markup`<p class="hint">The explanation above has ${count(more, 'more operation')}.</p>`}`;
}
