// What faults can lie in wait for in every system that stands on a replica.

import type { Moment } from '../../../src/system/system.ts';

export const REPLICA_MOMENTS: readonly Moment[] = [
  { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
  { name: 'candidacy', summary: 'a node requests votes', event: 'sends raft_vote' },
  {
    name: 'vote',
    summary: 'a node answers a vote request',
    event: 'sends raft_vote_reply',
  },
  { name: 'election', summary: 'a leader is elected', event: 'logs became-leader' },
  { name: 'append', summary: 'the leader sends entries', event: 'sends raft_append' },
  {
    name: 'append-taken',
    summary: 'a follower acknowledges entries',
    event: 'sends raft_append_reply',
  },
  { name: 'snapshot', summary: 'the leader sends a snapshot', event: 'sends raft_snapshot' },
];
