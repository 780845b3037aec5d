// The wording of the gate's result, which runs, searches, sweeps and campaigns share.

import { type Limit, limitsClause } from '../verdict/limits.ts';

/** Follows the text of a verdict line. A violation stands whatever else was not tested. */
export function limitsSuffix(status: string, limits: readonly Limit[]): string {
  const clause = status === 'invalid' ? null : limitsClause(limits);
  return clause === null ? '' : `; ${clause}`;
}
