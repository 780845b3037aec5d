// Combines the statuses of a node's tracers: in Docker, there is one for each start of a container.

import type { TraceStatus } from '../../abilities/functions.ts';
import { LIMITS } from '../functions/problems.ts';

export function mergeStatuses(statuses: readonly TraceStatus[]): TraceStatus {
  // A tracer that has read no program knows nothing about the names.
  const [first, ...others] = statuses.filter(
    ({ functions, unknown }) => functions + unknown.length > 0,
  );
  const limits = statuses.flatMap((one) => one.limit ?? []);
  // A container may have ended before its server listened.
  const limit = limits.find((one) => one !== LIMITS.absent) ?? (first ? undefined : limits[0]);
  const failure = statuses.find((one) => one.failure !== undefined)?.failure;
  return {
    functions: Math.max(0, ...statuses.map(({ functions }) => functions)),
    unknown:
      first?.unknown.filter((name) => others.every((one) => one.unknown.includes(name))) ?? [],
    ...(limit !== undefined && { limit }),
    ...(failure !== undefined && { failure }),
  };
}
