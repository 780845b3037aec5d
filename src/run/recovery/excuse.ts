// Circumstances in which a missed deadline is not the system's failure.

import type { DoubtCause } from '../../results/run.ts';

export interface Excuse {
  readonly text: string;
  readonly causes: readonly DoubtCause[];
}

/** `starvation` is the evidence of an overloaded host, which takes precedence. */
export function excuseOf(starvation: string | null, other: string | null): Excuse | null {
  if (starvation === null) return other === null ? null : { text: other, causes: [] };
  return { text: `the host was overloaded: ${starvation}`, causes: ['overloaded'] };
}
