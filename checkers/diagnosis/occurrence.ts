// Builds an occurrence from the events of its evidence.

import { formatMoment } from '../../src/base/duration.ts';
import type { Op } from '../../src/history/types.ts';
import type { Occurrence } from './classifier.ts';
import type { Hypothesis } from './hypotheses.ts';

/** The hypotheses that fit, each with its assumption. False stands for one that does not fit. */
export type Alternatives = { readonly [Name in Hypothesis]?: string | false };

export function occurrenceOf(
  alternatives: Alternatives,
  evidence: string,
  events: readonly Op[],
): Occurrence {
  const hypotheses = hypothesesIn(alternatives);
  const key = events[0]?.key;
  return {
    hypotheses,
    assumption: `${hypotheses.map((name) => alternatives[name]).join(', or if ')}: ${evidence}.`,
    ...(key !== undefined && { key }),
    ops: [...new Set(events.map(({ index }) => index))].sort((a, b) => a - b),
  };
}

export function hypothesesIn(alternatives: Alternatives): readonly Hypothesis[] {
  return (Object.keys(alternatives) as Hypothesis[]).filter((name) => alternatives[name] !== false);
}

/** For example `on n2 at 1.203s`. */
export function placeOf({ node, time }: Op): string {
  return `${node === undefined ? '' : `on ${node} `}at ${formatMoment(time)}`;
}
