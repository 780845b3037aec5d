// Reads the calls in a fault's evidence. Measurements have no schema, and a custom nemesis may store
// anything under the same names.

import { type Json, objectIn } from '../../base/json.ts';
import type { TracedCall } from '../../faults/vocabulary/point.ts';

interface Evidenced {
  readonly evidence: { readonly measurements: Json };
}

/** The calls of the action or job in which the fault was injected. */
export function callsAround({ evidence }: Evidenced): readonly TracedCall[] {
  return tracedCalls(objectIn(evidence.measurements)['calls']);
}

/** All calls for one request, if a fault of a plan affected it. */
export function callsOfRequest(id: string, faults: readonly Evidenced[]): readonly TracedCall[] {
  const requests = faults.flatMap(
    ({ evidence }) => objectIn(evidence.measurements)['requests'] ?? [],
  );
  return tracedCalls(requests.map(objectIn).find((each) => each['id'] === id)?.['calls']);
}

function tracedCalls(value: Json | undefined): readonly TracedCall[] {
  const isCall = (call: Json): boolean =>
    ['from', 'to', 'name', 'reply'].every((field) => typeof objectIn(call)[field] === 'string');
  return Array.isArray(value) && value.every(isCall) ? (value as TracedCall[]) : [];
}
