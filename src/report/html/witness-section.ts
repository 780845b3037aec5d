// The operations of the witness, among the faults, role changes and rare log lines around them.

import { formatMoment } from '../../base/duration.ts';
import { labelOf, WITNESS_TITLE, type WitnessEvent, witnessLegend } from '../failure/witness.ts';
import { type Markup, markup, nothing } from './markup.ts';
import type { ReportData } from './report-data.ts';

export function witnessSection({ witness }: ReportData): Markup {
  if (witness === undefined || witness.periods.length === 0) return nothing;
  return markup`
<section id="witness" aria-labelledby="witness-title">
<h2 id="witness-title">${WITNESS_TITLE}</h2>
<p class="hint">The nearest ${witnessLegend(witness)}.</p>
<div class="scroll" tabindex="0" role="group" aria-label="Events around the witness"><table class="witness">
<thead><tr><th scope="col">Time</th><th scope="col">Node</th><th scope="col">Source</th><th scope="col">Event</th></tr></thead>
${witness.periods.map((events) => markup`<tbody>${events.map(eventRow)}</tbody>`)}
</table></div>
</section>`;
}

function eventRow(event: WitnessEvent): Markup {
  const { time, type, node = '', text, index } = event;
  return markup`
<tr class="from-${type}"${index !== undefined && markup` data-op="${index}"`}><td class="n">${formatMoment(time)}</td><td>${node}</td><td>${labelOf(event)}</td><td class="what">${text}</td></tr>`;
}
