// The limits that qualify the verdict of a sweep without checks.

import { FOOTPRINTS } from '../../checkers/footprints/reading.ts';
import type { FootprintResults } from './types.ts';

export interface FootprintLimit {
  readonly code: 'write-skipped' | 'duplicate-unchecked';
  readonly text: string;
  /** The statement, or the tables. */
  readonly subject: string;
}

/** Footprints cannot distinguish a second charge from a harmless counter or log. */
const PARTLY_DOUBLED = `${FOOTPRINTS}/partly-doubled:`;

export function footprintLimits(
  footprints: FootprintResults | undefined,
): readonly FootprintLimit[] {
  const { review = [], skipped = [] } = footprints ?? {};
  const duplicates = review
    .filter(({ signature }) => signature.startsWith(PARTLY_DOUBLED))
    .map(({ signature }): FootprintLimit => {
      const subject = signature.slice(PARTLY_DOUBLED.length);
      const text = `a request made some of its changes twice (${subject}); only a check can show whether that is harmless, or damage such as a second charge`;
      return { code: 'duplicate-unchecked', text, subject };
    });
  const writes = skipped.map(
    ({ name, text }): FootprintLimit => ({ code: 'write-skipped', text, subject: name }),
  );
  return [...duplicates, ...writes];
}
