// Sequence diagrams of an invalid run: of each request that an anomaly names, and else of the calls
// around each fault.

import type { Anomaly } from '../../../checkers/checker.ts';
import { sentenceList } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { TracedCall } from '../../faults/vocabulary/point.ts';
import { callsAround, callsOfRequest } from '../../run/summaries/traced-calls.ts';
import { findingsOf } from '../failure/account.ts';
import { type RuleRequest, ruleDetails } from '../failure/anomaly-details.ts';
import { requestIdsOf } from '../failure/request-logs.ts';
import { sequenceDiagram } from './drawings/sequence.ts';
import { type Content, type Markup, markup, nothing } from './markup.ts';
import type { ReportData } from './report-data.ts';

/** With more faults than this, most diagrams would be unrelated to the violation. */
const FAULTS_MAX = 4;

export function callsSection({ results }: Pick<ReportData, 'results'>): Markup {
  if (results?.verdict !== 'invalid' || results.faults.length > FAULTS_MAX) return nothing;
  const named = findingsOf(results).flatMap(({ anomaly }) => requestIdsOf(anomaly));
  // Faults in one request list the same calls.
  const requests = new Map<string, { calls: readonly TracedCall[]; ids: readonly string[] }>();
  for (const fault of results.faults) {
    const calls = callsAround(fault);
    const key = JSON.stringify(calls);
    const isDrawn = named.some((id) => callsOfRequest(id, [fault]).length > 0);
    if (calls.length > 0 && !isDrawn)
      requests.set(key, { calls, ids: [...(requests.get(key)?.ids ?? []), fault.id] });
  }
  const diagrams = [...requests.values()].map(({ calls, ids }) =>
    sequenceDiagram(calls, `The calls around ${sentenceList(ids)}, from top to bottom.`),
  );
  if (diagrams.length === 0) return nothing;
  return markup`<section id="calls" class="violation" aria-labelledby="calls-title">
<h2 id="calls-title">Calls</h2>${diagrams}</section>`;
}

/** Follows each request of a business rule's anomaly to its outcome in each store. */
export function requestBlocks(anomaly: Anomaly, faults: readonly FaultRecord[]): Content {
  const requests = ruleDetails(anomaly)?.requests ?? [];
  const diagrams = requests.map(({ id, parts }) =>
    sequenceDiagram(
      callsOfRequest(id, faults),
      `The calls for request ${id}, from top to bottom.`,
      parts,
    ),
  );
  return [
    diagrams,
    outcomesTable(requests.filter(({ id }) => callsOfRequest(id, faults).length === 0)),
  ];
}

/** A run under load does not record single calls. */
function outcomesTable(requests: readonly RuleRequest[]): Markup {
  const parts = requests[0]?.parts ?? [];
  if (parts.length === 0) return nothing;
  const heads = parts.map(({ part, service }) =>
    service === undefined ? part : `${part} (${service})`,
  );
  const rows = requests.map(
    ({ id, parts: own }) =>
      markup`<tr><th scope="row">${id}</th>${own.map(({ outcome }) => markup`<td class="${outcome === 'applied' ? 'ok' : 'fail'}">${outcome}</td>`)}</tr>`,
  );
  return markup`
<div class="scroll" tabindex="0" role="group" aria-label="Outcome in each store"><table class="participants">
<thead><tr><th scope="col">Request</th>${heads.map((head) => markup`<th scope="col">${head}</th>`)}</tr></thead>
<tbody>${rows}</tbody>
</table></div>`;
}
