// Mistakes that need several leader changes in a certain order.

import type { Mistake } from '../mistake.ts';

export const leaderMistakes: readonly Mistake[] = [
  {
    id: 'leaders-1',
    system: 'paxos-kv',
    group: 'leader-changes',
    file: 'paxos-kv/proposer.ts',
    from: ' || vote.ballot > known.ballot',
    to: '',
    breaks:
      'A new leader adopts the first reported vote, not the highest. A former leader that is ' +
      'elected again replaces a chosen value with its uncommitted one.',
  },
  {
    id: 'leaders-2',
    system: 'zab-kv',
    group: 'leader-changes',
    file: 'zab-kv/history.ts',
    from: 'return one.accepted > other.accepted;',
    to: 'return one.place > other.place;',
    breaks:
      'Histories of different epochs are compared by length. A former leader with a long ' +
      "uncommitted tail is elected again and erases its successor's writes.",
  },
  {
    id: 'leaders-3',
    system: 'zab-kv',
    group: 'leader-changes',
    file: 'zab-kv/history.ts',
    from: 'accepted: this.accepted,',
    to: 'accepted: this.promised.epoch,',
    breaks:
      'A node stands for election with the epoch that it promised, not the one that it ' +
      'accepted. If a leader fails between discovery and synchronisation, a stale history ' +
      'wins and writes are lost.',
  },
  {
    id: 'leaders-4',
    system: 'raft-kv',
    group: 'leader-changes',
    file: 'raft/replica/journal.ts',
    from: 'entries.length = position;',
    to: '{ entries[position] = record; break; }',
    breaks:
      'Recovery overwrites a conflicting entry but keeps those after it. A former leader ' +
      'restarts with its old tail, and votes for a candidate that lacks committed entries.',
  },
  {
    id: 'leaders-5',
    system: 'raft-kv',
    group: 'leader-changes',
    file: 'raft/core/replication.ts',
    from: 'log.termAt(message.index) === message.index_term',
    to: 'message.index <= log.lastIndex',
    breaks:
      'A follower skips a snapshot if its log is long enough, whatever the term. A former ' +
      'leader commits its uncommitted tail, and its reads miss the writes of its successors.',
  },
  {
    id: 'leaders-6',
    system: 'primary-backup',
    group: 'leader-changes',
    file: 'primary-backup/views.ts',
    from: 'membersOf(this.views.established)',
    to: '[this.views.established, this.views.named].flatMap(membersOf)',
    breaks:
      'A member of a view that was never established may lead. If a former primary returns ' +
      'and its successor fails before the state transfer, acknowledged writes are lost.',
  },
];
