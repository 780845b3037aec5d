// Every fault that was carried out: what, to whom, when, and what shows that it took effect; and
// what the clients had of the system meanwhile.

import { formatMoment } from '../../base/duration.ts';
import type { Json, JsonObject } from '../../base/json.ts';
import { count } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import { notCarriedOut } from '../../faults/punctuality.ts';
import { abridged, evidenceText, faultText, isActive } from '../faults.ts';
import { recoveryText } from '../overview/recovery.ts';
import { type Markup, markup, nothing } from './markup.ts';
import { detailNote } from './overview-section.ts';
import type { ReportData } from './report-data.ts';
import { member, tallyCells, tallyHead } from './tally.ts';

export function faultsSection(data: ReportData): Markup {
  const { results, plan, overview } = data;
  const faults = results?.faults ?? [];
  if (faults.length === 0 && plan.length === 0) return nothing;
  const inOrder = detailedFaults(data).toSorted((a, b) => a.injectedAt - b.injectedAt);
  // The summary names the scenarios that were not completed.
  const missing = results?.scenarios ? [] : notCarriedOut(plan, faults);
  const missingNames = abridged(
    missing,
    (kept) => kept.map(({ id, kind }) => `${id} ${kind}`),
    (text) => text,
  );
  const hasRecovery = faults.some(({ recovery }) => recovery !== undefined);
  const statistics = results?.checkers['stats']?.statistics ?? null;
  return markup`
<section id="faults" aria-labelledby="faults-title">
<h2 id="faults-title">Faults${detailNote(data)}</h2>
<div class="scroll" tabindex="0" role="group" aria-label="Faults, and operations under each"><table>
<thead><tr><th scope="col">Fault</th><th scope="col">From</th><th scope="col">To</th><th scope="col">Description</th><th scope="col">Evidence</th>${hasRecovery && markup`<th scope="col">Recovery</th>`}${tallyHead}</tr></thead>
<tbody>${inOrder.map((fault) => faultRow(fault, tallyOf(statistics, fault.id), hasRecovery))}${outsideRow(statistics, overview !== undefined, hasRecovery)}</tbody>
</table></div>
${missing.length === 0 ? nothing : markup`<p>${count(missing.length, 'planned fault was', 'planned faults were')} not injected: ${missingNames.join(', ')}.</p>`}
<p class="hint">“Answered” is the share of the operations in progress during a fault that had a definite result: ok or failed.</p>
</section>`;
}

/** All faults; of a long run, those that overlap its detailed part. */
export function detailedFaults({ results, overview }: ReportData): readonly FaultRecord[] {
  const faults = results?.faults ?? [];
  if (overview === undefined) return faults;
  return faults.filter((fault) => isActive(fault, overview.detail.from, overview.detail.to));
}

function faultRow(fault: FaultRecord, tally: Json, hasRecovery: boolean): Markup {
  const { id, kind, injectedAt, healedAt, resolved, evidence, recovery } = fault;
  return markup`
<tr data-from="${Math.floor(injectedAt / 1000)}" data-to="${Math.ceil(healedAt / 1000)}"><th scope="row"><span class="swatch ${kind}" aria-hidden="true"></span>${id}</th><td class="n">${formatMoment(injectedAt)}</td><td class="n">${formatMoment(healedAt)}</td><td class="words">${faultText(kind, resolved)}</td><td class="words">${evidence.effective ? nothing : markup`<b>no evidence</b>: `}${evidenceText(evidence)} <span class="hint">${evidence.mechanism}</span></td>${hasRecovery && markup`<td class="words">${recovery !== undefined && recoveryText(recovery)}</td>`}${tallyCells(tally)}</tr>`;
}

function outsideRow(statistics: Json, isPartial: boolean, hasRecovery: boolean): Markup {
  const outside = member(statistics, 'outside');
  if (outside === null) return nothing;
  return markup`<tr><th scope="row">none</th><td></td><td></td><td>operations that overlapped no fault${isPartial && ', over the whole run'}</td><td></td>${hasRecovery && markup`<td></td>`}${tallyCells(outside)}</tr>`;
}

function tallyOf(statistics: Json, id: string): Json {
  const faults = member(statistics, 'faults');
  if (!Array.isArray(faults)) return null;
  return (
    (faults as readonly Json[]).find((each) => (each as JsonObject | null)?.['id'] === id) ?? null
  );
}
