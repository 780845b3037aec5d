// How the invariants of Raft look at nodes: those that are no replicas, such as the store of the
// lock server, are none of their business.

import type { FollowLife, InspectedNode, LookInside, WatchLife } from '../../../src/invariant.ts';
import { extended } from '../../../src/json.ts';
import type { RaftLog } from '../core/log.ts';
import type { ReplicaState } from '../replica/replica.ts';

/** One life of a replica. */
export type WatchedReplica = Omit<InspectedNode, 'state'> & ReplicaState;

/** As `WatchLife`. */
export type WatchReplica = (replica: WatchedReplica) => LookInside;

/** `begin` begins the watch over a run. */
export function ofReplicas(begin: () => WatchReplica): () => WatchLife {
  return () => {
    const watch = begin();
    return (node) => {
      const state = node.state as Partial<ReplicaState>;
      return state.raft === undefined ? null : watch(extended(node, state as ReplicaState));
    };
  };
}

/** Most turns of a replica are heartbeats, and answers to them: nothing that matters changes. */
export const followReplica: FollowLife = (node) => {
  const { raft } = node.state as Partial<ReplicaState>;
  if (raft === undefined) return () => false;
  const { log } = raft;
  let [role, term, vote, isDurable] = [raft.role, raft.term, raft.vote, raft.hardStateDurable];
  let [commit, applied, lastIndex, lastTerm] = [-1, -1, -1, -1];
  return () => {
    if (
      log.commit === commit &&
      log.lastIndex === lastIndex &&
      log.applied === applied &&
      raft.role === role &&
      raft.term === term &&
      raft.hardStateDurable === isDurable &&
      log.lastTerm === lastTerm &&
      raft.vote === vote
    ) {
      return false;
    }
    ({ commit, applied, lastIndex, lastTerm } = log);
    ({ role, term, vote, hardStateDurable: isDurable } = raft);
    return true;
  };
};

/** Whether a log has this entry, or has put it into a snapshot. */
export function hasEntry(log: RaftLog, index: number, term: number): boolean {
  return index < log.offset || log.termAt(index) === term;
}
