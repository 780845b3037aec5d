// Refuses the settings of a request that need a cluster which Ordeal starts.

import { UsageError } from '../base/errors.ts';
import { canUseFreshKeys } from '../run/clients/fresh-keys.ts';
import type { Chosen } from './choose-parts.ts';

export function checkAttached(
  { request, system, workload, nodes }: Chosen,
  runtime: 'attach' | 'kubernetes',
): void {
  const flags = Object.entries({
    '--nodes': nodes !== system.nodes.default,
    '--image': request.image,
    '--binary': request.binary,
    '--zones': request.zones,
    '--keep-data': request.keepData,
    '--messages': request.messages,
  }).flatMap(([flag, isUsed]) => (isUsed ? flag : []));
  if (flags.length > 0) {
    throw new UsageError({
      message: `the ${runtime} runtime does not support ${flags.join(', ')}`,
      hint: 'omit these flags; they need nodes that Ordeal starts',
    });
  }
  if (runtime === 'kubernetes' || canUseFreshKeys(workload)) return;
  throw new UsageError({
    message: `the attach runtime does not support the workload ${workload.name}, which needs an empty system`,
    hint: 'use a workload with keys, such as register, set or list-append, or actions with checks',
  });
}
