// Compares the replicas of a stream with its leader.

import type { Placement, Replica } from './types.ts';

/** How long replicas get to agree. A server removes orphaned streams only 30 s after its start. */
export const AGREEMENT_MS = 45_000;

export function compare(replica: Replica, leader: Replica | null): 'same' | 'behind' | 'diverged' {
  if (replica.incarnation !== leader?.incarnation || replica.last > leader.last) return 'diverged';
  if (replica.last < leader.last) return 'behind';
  return replica.count === leader.count && replica.bytes === leader.bytes ? 'same' : 'diverged';
}

export function isAgreed({ leader, size, replicas }: Placement): boolean {
  const all = Object.values(replicas);
  return all.length >= size && all.every((replica) => compare(replica, leader) === 'same');
}
