// The attempts per action of the clients, and on each HTTP link between services.

import { count, formatNumber } from '../../base/text.ts';
import type { AttemptCounts } from '../../results/run.ts';
import { peakText, ratioText } from '../overview/attempts.ts';
import { type Content, type Markup, markup, nothing } from './markup.ts';
import type { ReportData } from './report-data.ts';

export function attemptsSection({ results }: Pick<ReportData, 'results'>): Markup {
  if (results?.attempts === undefined) return nothing;
  const links = results.attempts.links.map((link) => [
    `${link.from} → ${link.to}`,
    countsCell(link.calm),
    countsCell(link.underFaults),
    peakText(link, results.faults) ?? 'none',
  ]);
  const actions = results.attempts.actions.map((action) => [
    action.name,
    formatNumber(action.count),
    (action.attempts / action.count).toFixed(1),
    formatNumber(action.attemptsMax),
  ]);
  return markup`
<section id="attempts" aria-labelledby="attempts-title">
<h2 id="attempts-title">Attempts per action</h2>
<p class="hint">The HTTP requests and failed connections on each link, divided by the actions that clients started in the same period. A sharp rise under faults suggests retries without a limit or a pause.</p>
${table('Attempts between services', ['Link', 'Without faults', 'Under faults', 'Worst fault'], links)}
${table('Attempts of clients', ['Client action', 'Count', 'Mean attempts', 'Most attempts'], actions)}
</section>`;
}

function countsCell(counts: AttemptCounts): Markup {
  const { requests, failedConnections: failed, actions } = counts;
  const failures = failed === 0 ? '' : ` and ${count(failed, 'failed connection')}`;
  return markup`<strong>${ratioText(counts)}</strong> (${count(requests, 'request')}${failures} for ${count(actions, 'action')})`;
}

function table(label: string, heads: readonly string[], rows: readonly Content[][]): Markup {
  if (rows.length === 0) return nothing;
  const body = rows.map(
    ([name = '', ...cells]) =>
      markup`<tr><th scope="row">${name}</th>${cells.map((cell) => markup`<td class="words">${cell}</td>`)}</tr>`,
  );
  return markup`<div class="scroll" tabindex="0" role="group" aria-label="${label}"><table>
<thead><tr>${heads.map((head) => markup`<th scope="col">${head}</th>`)}</tr></thead>
<tbody>${body}</tbody>
</table></div>`;
}
