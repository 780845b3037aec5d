// Chooses the colour of a node's role, for the table of nodes and the timeline.

import { claimsToLead } from '../../system/roles.ts';
import type { NodeState } from './report-data.ts';

export type RoleTone = 'leader' | 'candidate' | 'follower' | 'silent';

export function roleTone(state: NodeState): RoleTone {
  const { role, node } = state;
  if (role === null) return 'silent';
  if (claimsToLead(state, node) || /coordinator/i.test(role)) return 'leader';
  return /candidate/i.test(role) ? 'candidate' : 'follower';
}
