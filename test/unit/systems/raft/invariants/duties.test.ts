// What replicas have to do by themselves, and what they must know before they serve.

import { describe, expect, it } from 'vitest';
import type { NodeStatus } from '../../../../../src/system/system.ts';
import {
  followersCatchUp,
  followersKeepUp,
  logIsCompacted,
} from '../../../../../systems/raft/invariants/duties.ts';
import { leadersStay, votesCountOnce } from '../../../../../systems/raft/invariants/elections.ts';
import { readsAreConfirmed } from '../../../../../systems/raft/invariants/reads.ts';
import { FakeReplica, watching } from './replicas.ts';

describe('votes count once', () => {
  const candidate = (id: string, term: number, ...votes: readonly string[]) => {
    const replica = new FakeReplica(id);
    Object.assign(replica.raft, { role: 'candidate', term, granted: new Set(votes) });
    return replica;
  };

  it('lets a voter change its mind with the term, and not within one', () => {
    const look = watching(votesCountOnce);
    expect(look(candidate('n1', 2, 'n1', 'n3'))).toBeNull();
    expect(look(candidate('n2', 2, 'n2'))).toBeNull();
    expect(look(candidate('n2', 3, 'n2', 'n3'))).toBeNull();
    expect(look(candidate('n1', 3, 'n3'))).toBe(
      'the vote of n3 counted for both n2 and n1 in term 3',
    );
  });
});

describe('leaders stay', () => {
  it('as long as voters hear them', () => {
    const look = watching(leadersStay);
    const voter = new FakeReplica('n1');
    const raft = Object.assign(voter.raft, { leader: 'n2' as string | null, electionElapsed: 3 });
    Object.assign(raft.config, { electionTicks: 10 });
    expect(look(voter)).toBeNull();
    Object.assign(raft, { term: 2, leader: null, vote: 'n3' });
    expect(look(voter)).toBe('n1 voted for n3 in term 2 while in contact with its leader n2');
    Object.assign(raft, { leader: 'n3', electionElapsed: 10 });
    expect(look(voter)).toBeNull();
    Object.assign(raft, { term: 3, leader: null, vote: 'n2' });
    expect(look(voter), 'it had not heard of it for long').toBeNull();
  });
});

describe('reads are confirmed', () => {
  const leader = () => {
    const replica = new FakeReplica('n1').append(1, 2).commit(2).lead(2);
    for (const id of ['n2', 'n3']) {
      replica.raft.progress.set(id, { match: 2, heardAt: 0, round: 4 });
    }
    return replica;
  };

  /** Serves a read that arrived between heartbeats 4 and 5, but that the leader recorded for 4. */
  const serveAfter = (reply: object): string | null => {
    const look = watching(readsAreConfirmed);
    const replica = leader();
    for (const round of [4, 5]) {
      replica.messages = [
        { src: 'n1', dest: 'n2', body: { type: 'raft_heartbeat', term: 2, round } },
      ];
      expect(look(replica)).toBeNull();
      replica.raft.confirmingReads = round === 4 ? [{ round, index: 2 }] : [];
    }
    replica.messages = [
      { src: 'n2', dest: 'n1', body: { type: 'raft_heartbeat_reply', ...reply } },
    ];
    return look(replica);
  };

  it('lets a read be served once a majority has answered the heartbeat after it', () => {
    expect(serveAfter({ term: 2, round: 5 })).toBeNull();
  });

  it.each([
    { term: 2, round: 4 },
    { term: 1, round: 5 },
    { term: 2, round: 5, group: 'east' },
  ])('does not count the reply %j, whatever the leader has recorded', (reply) => {
    expect(serveAfter(reply)).toBe(
      'n1 served a read before a majority acknowledged heartbeat 5, the first after the read arrived',
    );
  });

  it('lets who leads no more forget its reads', () => {
    const look = watching(readsAreConfirmed);
    const replica = leader();
    replica.raft.confirmingReads = [{ round: 5, index: 2 }];
    expect(look(replica)).toBeNull();
    replica.raft.role = 'follower';
    replica.raft.confirmingReads = [];
    expect(look(replica)).toBeNull();
  });

  it('objects to an index of an earlier term', () => {
    const replica = leader();
    replica.raft.confirmingReads = [{ round: 5, index: 1 }];
    expect(watching(readsAreConfirmed)(replica)).toBe(
      'n1, the leader in term 2, would serve a read at entry 1 before committing an entry of its own term',
    );
  });
});

describe('the log is compacted', () => {
  it('after so many entries', () => {
    const look = watching(logIsCompacted);
    const replica = new FakeReplica('n1').append(1, 1, 1, 1).commit(2);
    expect(look(replica)).toBeNull();
    expect(look(replica.commit(3))).toBe(
      'n1 has applied 3 entries since its latest snapshot, and retains 0 from before it',
    );
    replica.raft.snapshot = { index: 3 };
    expect(look(replica)).toContain('retains 3 from before it');
    replica.raft.log.compactTo(2);
    expect(look(replica)).toBeNull();
  });
});

describe('followers', () => {
  it('keep up as long as they answer, by the time of their leader', () => {
    const look = watching(followersKeepUp);
    const replica = new FakeReplica('n1').append(1, 1).lead(1);
    const follower = { match: 1, heardAt: 0, round: 0 };
    replica.raft.progress.set('n2', follower);
    const afterTicks = (ticks: number, heardAt: number): string | null => {
      replica.raft.ledTicks = ticks;
      follower.heardAt = heardAt;
      return look(replica);
    };
    expect(afterTicks(1, 1)).toBeNull();
    expect(afterTicks(150, 150)).toBeNull();
    expect(afterTicks(210, 150), 'it was silent').toBeNull();
    expect(afterTicks(410, 410)).toBeNull();
    expect(afterTicks(411, 411)).toBe(
      'n2 has been responding to n1 for 20 s, but still lacks entry 2',
    );
  });

  it('catch up in the end', () => {
    const status = (applied: number) => ({ role: 'follower', leader: 'n1', details: { applied } });
    const store = { role: 'store', leader: null, details: {} };
    const undone = (behind: number) =>
      followersCatchUp.undone(
        new Map<string, NodeStatus | null>([
          ['n1', status(7)],
          ['n2', status(behind)],
          ['n3', null],
          ['n4', store],
        ]),
      );
    expect(undone(7)).toBeNull();
    expect(undone(6)?.nodes).toEqual(['n2']);
    expect(followersCatchUp.withinMs({ electionTimeoutMs: 100 })).toBe(6_000);
  });
});
