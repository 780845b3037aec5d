// The limits that qualify the verdict of a sweep without checks.

import { FOOTPRINTS } from '../../checkers/footprints/reading.ts';
import type { FootprintResults } from './types.ts';

export interface FootprintLimit {
  readonly code: 'write-skipped' | 'duplicate-unchecked' | 'state-unobserved';
  readonly text: string;
  /** The statement, the tables, the action or the service. */
  readonly subject: string;
}

/** Footprints cannot distinguish a second charge from a harmless counter or log. */
const DUPLICATES = {
  'partly-doubled': 'made some of its changes twice',
  'delivered-again': 'repeated an outside write',
};

export function footprintLimits(
  footprints: FootprintResults | undefined,
): readonly FootprintLimit[] {
  const { review = [], skipped = [], unobserved = [] } = footprints ?? {};
  const duplicates = review.flatMap(({ signature }) =>
    Object.entries(DUPLICATES).flatMap(([name, claim]): FootprintLimit | [] => {
      const prefix = `${FOOTPRINTS}/${name}:`;
      if (!signature.startsWith(prefix)) return [];
      const subject = signature.slice(prefix.length);
      const text = `a request ${claim} (${subject}); only a check can show whether that is harmless, or damage such as a second charge`;
      return { code: 'duplicate-unchecked', text, subject };
    }),
  );
  const writes = skipped.map(
    ({ name, text }): FootprintLimit => ({ code: 'write-skipped', text, subject: name }),
  );
  const services = unobserved.map((subject): FootprintLimit => {
    const text = `${subject} receives writes, but its state was not observed; add a check that reads it`;
    return { code: 'state-unobserved', text, subject };
  });
  return [...services, ...duplicates, ...writes];
}
