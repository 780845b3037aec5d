// The results of comparing the members of a group with each other. No client history shows these
// violations if the followers forward all requests.

import type { Anomaly } from './checker.ts';

export const REPLICAS = 'replicas';

export const replicasPromise =
  'after a recovery, the members of a group have equal copies and at most one leader';

/** For the summary. `details` has the whole values. */
const VALUE_LENGTH_MAX = 60;

/** When a comparison began, in nanoseconds since the start of the run, and how long it waited. */
export interface Wait {
  readonly time: number;
  readonly limitMs: number;
}

export type Difference = {
  /** What was read, such as `key k1` or `the digest`. */
  readonly subject: string;
  /** The value on each node, as JSON. */
  readonly values: Readonly<Record<string, string>>;
};

/** `node` is the node that differs from most others, or else the one with the least data. */
export function divergedCopy(
  node: string,
  [first, ...others]: readonly [Difference, ...Difference[]],
  { time, limitMs }: Wait,
): Anomaly {
  const values = Object.entries(first.values).map(([id, text]) => `${id} has ${shorten(text)}`);
  const more = others.length === 0 ? '' : `; ${others.length} more differed`;
  return {
    kind: 'diverged-copy',
    summary: `the copy on ${node} did not converge within ${limitMs / 1000} s, although all faults had healed: for ${first.subject}, ${values.join(', ')}${more}`,
    ops: [],
    details: { node, time, ...first, differences: others.length + 1 },
  };
}

export function twoLeaders(nodes: readonly string[], { time, limitMs }: Wait): Anomaly {
  return {
    kind: 'two-leaders',
    summary: `${nodes.join(' and ')} still reported that they lead after ${limitMs / 1000} s, although all faults had healed`,
    ops: [],
    details: { nodes, time },
  };
}

/** Lists usually differ at their ends. */
function shorten(text: string): string {
  const half = VALUE_LENGTH_MAX / 2;
  return text.length <= VALUE_LENGTH_MAX ? text : `${text.slice(0, half)}…${text.slice(-half)}`;
}
