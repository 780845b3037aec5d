// Decides whether resuming a sweep would do more work.

import type { SweepResults } from '../types.ts';

export function isResumable({ ending, counts }: Pick<SweepResults, 'ending' | 'counts'>): boolean {
  return counts.pending > 0 || ending === 'time-limit' || ending === 'interrupted';
}
