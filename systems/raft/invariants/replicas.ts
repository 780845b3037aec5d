// How the invariants of Raft look at nodes: those that are no replicas, such as the store of the
// lock server, are none of their business.

import { extended } from '../../../src/base/json.ts';
import type {
  FollowLife,
  InspectedNode,
  LookInside,
  WatchLife,
} from '../../../src/system/invariant.ts';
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

/** Most turns of a replica are heartbeats, and answers to them: its log stays as it is. */
export const followLog = following((raft) => {
  const { log } = raft;
  let { role, term, vote } = raft;
  let [commit, applied, lastIndex, lastTerm] = [-1, -1, -1, -1];
  return () => {
    if (
      log.commit === commit &&
      log.lastIndex === lastIndex &&
      log.applied === applied &&
      raft.role === role &&
      raft.term === term &&
      log.lastTerm === lastTerm &&
      raft.vote === vote
    ) {
      return false;
    }
    ({ commit, applied, lastIndex, lastTerm } = log);
    ({ role, term, vote } = raft);
    return true;
  };
});

/** Fewer still have to do with terms, votes and leaders. */
export const followElections = following((raft) => {
  let { role, vote, leader, hardStateDurable } = raft;
  let [term, votes, isHeard] = [-1, 0, false];
  return () => {
    const hears = raft.electionElapsed < raft.config.electionTicks;
    if (
      raft.term === term &&
      raft.role === role &&
      raft.vote === vote &&
      raft.leader === leader &&
      raft.hardStateDurable === hardStateDurable &&
      raft.granted.size === votes &&
      hears === isHeard
    ) {
      return false;
    }
    ({ role, term, vote, leader, hardStateDurable } = raft);
    votes = raft.granted.size;
    isHeard = hears;
    return true;
  };
});

/** The turns of a leader, and the one in which it steps down. */
export const followLeading = following((raft) => {
  let hasLed = true;
  return () => {
    const before = hasLed;
    hasLed = raft.role === 'leader' || raft.confirmingReads.length > 0;
    return before || hasLed;
  };
});

function following(begin: (raft: ReplicaState['raft']) => () => boolean): FollowLife {
  return (node) => {
    const { raft } = node.state as Partial<ReplicaState>;
    return raft === undefined ? () => false : begin(raft);
  };
}

/** Whether a log has this entry, or has put it into a snapshot. */
export function hasEntry(log: RaftLog, index: number, term: number): boolean {
  return index < log.offset || log.termAt(index) === term;
}
