// The invariants of Raft: the five properties of figure 3, and what figure 2 says of the state of a
// server. Sections and figures are those of Ongaro and Ousterhout, "In Search of an Understandable
// Consensus Algorithm" (extended version).

import type { NodeId } from '../../../src/node/types.ts';
import type { Invariant, LookAtStatuses } from '../../../src/system/system.ts';
import { journalParses } from '../../wire/journal-parses.ts';
import { FILE } from '../replica/journal.ts';
import { committedOnDisks } from './durability.ts';
import { followersCatchUp, followersKeepUp, logIsCompacted } from './duties.ts';
import {
  commitsOfOwnTerm,
  leaderCompleteness,
  leadersStay,
  oneLeaderPerTerm,
  oneVotePerTerm,
  twoLeaders,
  votesCountOnce,
} from './elections.ts';
import { commitsInJournals, journalsMatch } from './journals.ts';
import { commitNeverFalls, logMatching, sameCommits, sameState } from './logs.ts';
import { readsAreConfirmed } from './reads.ts';
import { followElections, followLeading, followLog, ofReplicas } from './replicas.ts';

const RAFT = 'Raft (extended version)';

export const RAFT_INVARIANTS: readonly Invariant[] = [
  {
    name: 'one-leader-per-term',
    promise: 'At most one node leads in a term.',
    source: `${RAFT}, section 5.2, Election Safety`,
    ofStates: ofReplicas(oneLeaderPerTerm),
    follow: followElections,
    ofStatuses: oneLeaderAmongStatuses,
  },
  {
    name: 'one-vote-per-term',
    promise:
      'A node votes for one candidate per term and never returns to an earlier term, even across crashes.',
    source: `${RAFT}, figure 2 and section 5.2`,
    ofStates: ofReplicas(oneVotePerTerm),
    follow: followElections,
  },
  {
    name: 'votes-count-once',
    promise: 'No vote counts for two candidates of one term.',
    source: `${RAFT}, section 5.2`,
    ofStates: ofReplicas(votesCountOnce),
    follow: followElections,
  },
  {
    name: 'leaders-stay',
    promise: 'A node grants no vote while it is in contact with its leader.',
    source: 'Ongaro 2014 (dissertation), section 4.2.3',
    ofStates: ofReplicas(leadersStay),
    follow: followElections,
  },
  {
    name: 'reads-are-confirmed',
    promise:
      'A leader serves a read only once it knows the commit index and has confirmed that it led when the read arrived.',
    source: 'Ongaro 2014 (dissertation), section 6.4',
    ofStates: ofReplicas(readsAreConfirmed),
    follow: followLeading,
  },
  {
    name: 'log-matching',
    promise: 'Two logs with an entry of the same index and term agree on all earlier entries.',
    source: `${RAFT}, section 5.3, Log Matching`,
    ofStates: ofReplicas(logMatching),
    ofFiles: journalsMatch,
    follow: followLog,
  },
  {
    name: 'leader-completeness',
    promise: 'A leader has every entry committed in an earlier term.',
    source: `${RAFT}, section 5.4, Leader Completeness`,
    ofStates: ofReplicas(leaderCompleteness),
    follow: followLog,
  },
  {
    name: 'commits-of-own-term',
    promise: 'A leader counts replicas only for entries of its own term.',
    source: `${RAFT}, section 5.4.2 and figure 8`,
    ofStates: ofReplicas(commitsOfOwnTerm),
    follow: followLog,
  },
  {
    name: 'committed-on-disks',
    promise: 'Committed entries are on a majority of disks.',
    source: `${RAFT}, figure 2 and section 5.3`,
    ofStates: ofReplicas(committedOnDisks),
    ofFiles: commitsInJournals,
    follow: followLog,
  },
  {
    name: 'commit-never-falls',
    promise: 'A node’s commit and applied indexes never decrease while it runs.',
    source: `${RAFT}, figure 2`,
    ofStates: ofReplicas(commitNeverFalls),
    follow: followLog,
  },
  {
    name: 'same-commits',
    promise: 'No two nodes commit different entries at the same index.',
    source: `${RAFT}, section 5.4.3, State Machine Safety`,
    ofStates: ofReplicas(sameCommits),
    follow: followLog,
  },
  {
    name: 'same-state',
    promise: 'Nodes that have applied the same entries are in the same state.',
    source: `${RAFT}, sections 2 and 5.4.3, State Machine Safety`,
    ofStates: ofReplicas(sameState),
    follow: followLog,
  },
  {
    name: 'log-is-compacted',
    promise: 'Snapshots keep a log from growing much larger than its state.',
    source: `${RAFT}, section 7`,
    ofStates: ofReplicas(logIsCompacted),
    follow: followLog,
  },
  {
    name: 'followers-keep-up',
    promise: 'A responsive follower is sent all entries, even while other followers fail.',
    source: `${RAFT}, section 5.3`,
    ofStates: ofReplicas(followersKeepUp),
    follow: followLeading,
  },
  {
    name: 'followers-catch-up',
    promise: 'Without faults, every replica eventually applies all committed entries.',
    source: `${RAFT}, section 5.3`,
    duty: followersCatchUp,
  },
  journalParses(FILE),
];

/** A leader knows its term, so answers of different moments can be held against each other. */
function oneLeaderAmongStatuses(): LookAtStatuses {
  const leaders = new Map<number, NodeId>();
  return (statuses) => {
    for (const [id, status] of statuses) {
      const term = status?.details['term'];
      if (status?.role !== 'leader' || typeof term !== 'number') continue;
      const known = leaders.get(term) ?? id;
      if (known !== id) return twoLeaders(known, id, term);
      leaders.set(term, id);
    }
    return null;
  };
}
