// The default environment of a server whose functions may be delayed.

import { availableParallelism } from 'node:os';
import type { ClusterSpec } from '../../types.ts';

/**
 * A held thread occupies one of Go's processors, so two holds would stall a server on two cores.
 * This many leave some free during several holds.
 */
const GO_PROCESSORS_MIN = 8;

/** The user's variables take precedence over these. */
export function tracingEnvironment(
  needs: ClusterSpec['needs'],
  cores: number = availableParallelism(),
): Readonly<Record<string, string>> {
  if (!needs?.includes('trace-functions')) return {};
  return { GOMAXPROCS: String(Math.max(GO_PROCESSORS_MIN, cores)) };
}
