// Lists the findings of a sweep, of all kinds.

import type { Damage, SweepResults } from './types.ts';

/** A result of a sweep that a known entry can accept. */
export interface SweepFinding {
  readonly kind: 'violation' | 'review' | 'untested';
  readonly signature: string;
  readonly text: string;
  readonly damage?: Damage;
}

export function findingsOf({ violations, footprints }: SweepResults): readonly SweepFinding[] {
  const ofKind = (
    kind: SweepFinding['kind'],
    list: readonly Omit<SweepFinding, 'kind'>[] = [],
  ): SweepFinding[] =>
    list.map(({ signature, text, damage }) => ({
      kind,
      signature,
      text,
      ...(damage && { damage }),
    }));
  return [
    ...ofKind('violation', violations),
    ...ofKind('review', footprints?.review),
    ...ofKind('untested', footprints?.untested),
  ];
}
