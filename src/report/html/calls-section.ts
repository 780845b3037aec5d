// Sequence diagrams for the faults of an invalid run whose evidence lists the calls around them.

import type { Json } from '../../base/json.ts';
import type { TracedCall } from '../../faults/vocabulary/point.ts';
import { faultText } from '../faults.ts';
import { codeSpans } from './code-spans.ts';
import { sequenceDiagram } from './drawings/sequence.ts';
import { type Markup, markup, nothing } from './markup.ts';
import type { ReportData } from './report-data.ts';
import { member } from './tally.ts';

/** With more faults than this, most diagrams would be unrelated to the violation. */
const FAULTS_MAX = 4;

export function callsSection({ results }: Pick<ReportData, 'results'>): Markup {
  if (results?.verdict !== 'invalid' || results.faults.length > FAULTS_MAX) return nothing;
  const diagrams = results.faults.flatMap(({ id, kind, resolved, evidence }) => {
    const calls = tracedCalls(member(evidence.measurements, 'calls'));
    if (calls.length === 0) return [];
    return [sequenceDiagram(calls, codeSpans(`${id}: ${faultText(kind, resolved)}.`))];
  });
  if (diagrams.length === 0) return nothing;
  return markup`<section id="calls" class="violation" aria-labelledby="calls-title">
<h2 id="calls-title">Calls around the ${diagrams.length === 1 ? 'fault' : 'faults'}</h2>${diagrams}</section>`;
}

/** Measurements have no schema, and a custom nemesis may store anything as `calls`. */
function tracedCalls(value: Json): readonly TracedCall[] {
  const isCall = (call: Json): boolean =>
    ['from', 'to', 'name', 'reply'].every((field) => typeof member(call, field) === 'string');
  return Array.isArray(value) && value.every(isCall) ? (value as TracedCall[]) : [];
}
