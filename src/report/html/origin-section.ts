// Where the failure of a simulated run comes from: in sentences, as a curve over the run that the
// script draws, and as the table that the curve is made from.

import { formatMoment } from '../../base/duration.ts';
import { intervalText } from '../../base/proportion.ts';
import type { Origin } from '../../run/findings/origin.ts';
import { type CodeAccount, codeAccountOf } from '../failure/call-sites.ts';
import { FUTURES_EXPLAINED, NO_BRANCHES, originSentences } from '../failure/origin.ts';
import { type Markup, markup, nothing } from './markup.ts';
import type { ReportData } from './report-data.ts';

export function originSection({ origin, results }: ReportData): Markup {
  if (origin === null) return nothing;
  const sentences = originSentences(origin, results?.faults ?? []);
  return markup`
<section id="origin" aria-labelledby="origin-title">
<h2 id="origin-title">Root cause</h2>
<ul>${sentences.map((sentence) => markup`<li>${sentence}</li>`)}</ul>
${codePart(codeAccountOf(origin, results?.faults ?? []))}${curvePart(origin)}
</section>`;
}

function codePart(code: CodeAccount | null): Markup {
  if (code === null) return nothing;
  return markup`<h3>In your code</h3>
<p>${code.title}</p>
<ul>${code.steps.map(({ when, text }) => markup`<li><span class="hint">${when}</span> ${text}</li>`)}</ul>`;
}

function curvePart(origin: Origin): Markup {
  if (origin.curve.length === 0) return markup`<p class="hint">${NO_BRANCHES}.</p>`;
  return markup`<div class="app" data-app="futures"></div>
<div class="scroll" tabindex="0" role="group" aria-label="Failing branches, by branch time"><table>
<thead><tr><th scope="col">Branch time</th><th scope="col">Failing branches</th></tr></thead>
<tbody>${origin.curve.map(
    ({ time, hits, of }) =>
      markup`<tr><th scope="row">${formatMoment(time)}</th><td>${hits} of ${of} <span class="hint">${intervalText({ hits, of })}</span></td></tr>`,
  )}</tbody>
</table></div>
<p class="hint">${FUTURES_EXPLAINED}.</p>`;
}
