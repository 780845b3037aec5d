// Which of two writes to a key is the later one: a counter decides and, where two writers took the
// same, who they are (Lynch and Shvartsman 1997).

import type { Json } from '../../src/base/json.ts';

/** `writer` names one write: no other has it. */
export type Stamp = readonly [counter: number, writer: string];

/** What a replica holds for a key. */
export interface Version {
  readonly stamp: Stamp;
  readonly value: Json;
}

/** Of a key that nobody has written. */
export const UNWRITTEN: Version = { stamp: [0, ''], value: null };

export function isLater([counter, writer]: Stamp, [other, otherWriter]: Stamp): boolean {
  return counter === other ? writer > otherWriter : counter > other;
}

/** The latest of several, of which there is at least one. */
export function latestOf(versions: readonly Version[]): Version {
  return versions.reduce((latest, next) => (isLater(next.stamp, latest.stamp) ? next : latest));
}
