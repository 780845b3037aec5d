// Sequence diagrams for the faults of an invalid run whose evidence lists the calls around them.

import type { Json } from '../../base/json.ts';
import { sentenceList } from '../../base/text.ts';
import type { TracedCall } from '../../faults/vocabulary/point.ts';
import { sequenceDiagram } from './drawings/sequence.ts';
import { type Markup, markup, nothing } from './markup.ts';
import type { ReportData } from './report-data.ts';
import { member } from './tally.ts';

/** With more faults than this, most diagrams would be unrelated to the violation. */
const FAULTS_MAX = 4;

export function callsSection({ results }: Pick<ReportData, 'results'>): Markup {
  if (results?.verdict !== 'invalid' || results.faults.length > FAULTS_MAX) return nothing;
  // Faults in one request list the same calls.
  const requests = new Map<string, { calls: readonly TracedCall[]; ids: readonly string[] }>();
  for (const { id, evidence } of results.faults) {
    const calls = tracedCalls(member(evidence.measurements, 'calls'));
    const key = JSON.stringify(calls);
    if (calls.length > 0)
      requests.set(key, { calls, ids: [...(requests.get(key)?.ids ?? []), id] });
  }
  const diagrams = [...requests.values()].map(({ calls, ids }) =>
    sequenceDiagram(calls, `The calls around ${sentenceList(ids)}, from top to bottom.`),
  );
  if (diagrams.length === 0) return nothing;
  return markup`<section id="calls" class="violation" aria-labelledby="calls-title">
<h2 id="calls-title">Calls</h2>${diagrams}</section>`;
}

/** Measurements have no schema, and a custom nemesis may store anything as `calls`. */
function tracedCalls(value: Json): readonly TracedCall[] {
  const isCall = (call: Json): boolean =>
    ['from', 'to', 'name', 'reply'].every((field) => typeof member(call, field) === 'string');
  return Array.isArray(value) && value.every(isCall) ? (value as TracedCall[]) : [];
}
