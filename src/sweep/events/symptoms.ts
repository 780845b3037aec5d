// Words the violation of a cluster. One lost write shows as many kinds of anomaly, so a run gets one
// sentence, for its most telling kind.

import { type Violation, violationsOf } from '../../run/signature.ts';
import type { RunResults } from '../../run/types.ts';

/** By signature, the most telling first. */
const SYMPTOMS: readonly (readonly [RegExp, string])[] = [
  [/^panic\/|^recovery\/crashed$/, 'A node crashes'],
  [/^restart\//, 'A node cannot restart'],
  [/\/lost-(element|write|event|append|value)s?$/, 'Acknowledged writes are lost'],
  [/\/(duplicate|duplicate-elements|applied-twice)$/, 'A write is applied twice'],
  [/\/incompatible-order$/, 'Writes that clients have read are lost or reordered'],
  [/\/(G1a|aborted-read)$/, 'A write that failed takes effect'],
  [/\/(stale-read|too-stale|G-single(-item)?-realtime)$/, 'Reads miss acknowledged writes'],
  [/\/nonlinearizable$/, 'Operations are not linearizable'],
  [/\/(mutual-exclusion|overlapping-leases)$/, 'Two clients hold one lock'],
  [/^recovery\/not-recovered$/, 'The cluster or one of its nodes does not recover'],
];

export function mainViolationOf(results: RunResults): Violation | undefined {
  const all = violationsOf(results);
  return (
    SYMPTOMS.flatMap(([pattern]) => all.filter(({ signature }) => pattern.test(signature)))[0] ??
    all[0]
  );
}

/** The beginning of a sentence that continues with "if". */
export function symptomOf(signature: string): string {
  return SYMPTOMS.find(([pattern]) => pattern.test(signature))?.[1] ?? `\`${signature}\` fails`;
}
