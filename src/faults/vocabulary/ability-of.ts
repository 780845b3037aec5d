// Access to an ability that a fault depends on.

import { assert } from '../../base/errors.ts';
import type { Cluster, ClusterAbilities } from '../../runtime/types.ts';

/**
 * A plan is checked against the runtime's capabilities before the cluster starts, so a missing
 * ability is a bug in the runtime. It must fail loudly: a fault is never skipped silently.
 */
export function abilityOf<Name extends keyof ClusterAbilities>(
  cluster: Cluster,
  name: Name,
): NonNullable<Cluster[Name]> {
  const ability = cluster[name];
  assert(ability !== undefined, `the cluster has the ability '${name}'`);
  return ability;
}
