// Decides, before a member is removed, whether its data can be deleted without losing the last copy.

import { abilityOf } from '../../src/faults/vocabulary/ability-of.ts';
import type { ProcedureContext } from '../../src/faults/vocabulary/procedure.ts';
import type { NodeId } from '../../src/node/types.ts';
import { whyUnreached } from '../parts/file-evidence.ts';

/** Why this voter cannot rejoin now; null if it can. */
export async function rejoinObstacle(
  node: NodeId,
  voters: readonly NodeId[],
  { system, cluster, nodes }: ProcedureContext,
): Promise<string | null> {
  const others = voters.filter((each) => each !== node);
  if (others.length === 0) return `${node} is the only voter`;
  if (system.disks?.onlyCopies?.(voters).includes(node)) return `${node} is in disks.onlyCopies`;
  const damaged = others.find((each) => nodes.isDamaged(each));
  if (damaged !== undefined)
    return `${node} may hold the last good copy, because the disk of ${damaged} is damaged`;
  const { files } = await abilityOf(cluster, 'disks').diskStatistics(node, false);
  const why = files && whyUnreached(files);
  return why ? `${node} ${why}; keep each node's data in a volume of its own` : null;
}
