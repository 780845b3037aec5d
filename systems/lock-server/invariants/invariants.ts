// The invariants of the lock server: those of the replica that it stands on, and its own.

import type { Invariant } from '../../../src/system/system.ts';
import { fencedWrites } from '../../protected-store/invariants.ts';
import { RAFT_INVARIANTS } from '../../raft/invariants/invariants.ts';
import { followLog } from '../../raft/invariants/replicas.ts';
import { holdersLive, leasesEnd, locksBecomeFree } from './duties.ts';
import { leasesEndByLog, leasesLast, lockDelayIsKept, oneHolder, tokensGrow } from './locks.ts';
import { followService, ofService } from './service.ts';

export const LOCK_SERVER_INVARIANTS: readonly Invariant[] = [
  {
    name: 'one-holder',
    promise: 'A lock has one holder until it is released or its lease or session ends.',
    source: 'Burrows 2006 (Chubby), sections 2.4 and 2.8',
    ofStates: ofService(oneHolder),
    follow: followService,
  },
  {
    name: 'leases-end-by-log',
    promise: 'A lease ends on every node when its expiry is committed.',
    source: 'systems/lock-server/README.md, "Locks"',
    ofStates: ofService(leasesEndByLog),
    follow: followLog,
  },
  {
    name: 'leases-last',
    promise: 'No lock is revoked before its lease expires.',
    source: 'Gray and Cheriton 1989 (leases), section 2',
    ofStates: ofService(leasesLast),
    follow: followService,
  },
  {
    name: 'tokens-grow',
    promise: 'Each holder of a lock has a larger fencing token than all earlier holders.',
    source: 'Burrows 2006 (Chubby), section 2.4, lock generation number',
    ofStates: ofService(tokensGrow),
    follow: followService,
  },
  {
    name: 'fenced-writes',
    promise:
      'The protected store never reverts to a write older than one it accepted or had on disk.',
    source: 'Kleppmann 2016, "How to do distributed locking"',
    ofStates: fencedWrites,
  },
  {
    name: 'lock-delay-is-kept',
    promise: 'After a lease expires, the lock is unavailable for the lock-delay.',
    source: 'Burrows 2006 (Chubby), section 2.4',
    ofStates: ofService(lockDelayIsKept),
    follow: followService,
  },
  {
    name: 'holders-live',
    promise: 'Every lock holder and waiter has a session.',
    source: 'Burrows 2006 (Chubby), section 2.8',
    ofStates: ofService(holdersLive),
  },
  {
    name: 'leases-end',
    promise: 'The leader ends expired leases, sessions and lock-delays.',
    source: 'Gray and Cheriton 1989 (leases), section 2',
    ofStates: ofService(leasesEnd),
  },
  {
    name: 'locks-become-free',
    promise: 'Sessions of departed clients end, which releases their locks and queue positions.',
    source: 'Burrows 2006 (Chubby), section 2.8',
    duty: locksBecomeFree,
  },
  ...RAFT_INVARIANTS,
];
