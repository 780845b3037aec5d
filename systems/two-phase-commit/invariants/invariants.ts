// The invariants of two-phase commit. "Bernstein" is Bernstein, Hadzilacos and Goodman,
// "Concurrency Control and Recovery in Database Systems" (1987).

import type { Invariant } from '../../../src/system/system.ts';
import { journalParses } from '../../wire/journal-parses.ts';
import { FILE } from '../journal.ts';
import {
  commitOnDiskFirst,
  committedOnce,
  inDoubtWaits,
  oneOutcome,
  promisesBeforeCommit,
} from './decisions.ts';
import { allIsDecided, journalIsCompacted } from './duties.ts';
import { abortsLeaveNothing, lockedUntilDecided, olderWaits } from './isolation.ts';
import { followNode, ofNodes } from './nodes.ts';

export const TWO_PHASE_COMMIT_INVARIANTS: readonly Invariant[] = [
  {
    name: 'one-outcome',
    promise: 'All nodes that decide a transaction decide the same, and none ever changes that.',
    source: 'Bernstein et al. 1987, section 7.3, AC1 and AC2',
    ofStates: ofNodes(oneOutcome),
    follow: followNode,
  },
  {
    name: 'promises-before-commit',
    promise: 'A transaction is committed only once every participant has its promise on disk.',
    source: 'Bernstein et al. 1987, section 7.3, AC3, and 7.4',
    ofStates: ofNodes(promisesBeforeCommit),
    follow: followNode,
  },
  {
    name: 'commit-on-disk-first',
    promise: 'Nobody is told of a commit that is not on the disk of its coordinator.',
    source: 'Mohan, Lindsay and Obermarck 1986, presumed abort',
    ofStates: ofNodes(commitOnDiskFirst),
    follow: followNode,
  },
  {
    name: 'in-doubt-waits',
    promise: 'Whoever has voted yes decides nothing by itself.',
    source: 'Bernstein et al. 1987, section 7.4, uncertainty period',
    ofStates: ofNodes(inDoubtWaits),
    follow: followNode,
  },
  {
    name: 'committed-once',
    promise: 'A transaction that its client sends again is committed once.',
    source: 'docs/systems/two-phase-commit.md, "Once, however often it is sent"',
    ofStates: ofNodes(committedOnce),
    follow: followNode,
  },
  {
    name: 'locked-until-decided',
    promise:
      'What a transaction has read or written is locked by it until it is decided, against all whom that conflicts with.',
    source: 'Bernstein et al. 1987, chapter 3, strict two-phase locking',
    ofStates: ofNodes(lockedUntilDecided),
    follow: followNode,
  },
  {
    name: 'older-waits',
    promise: 'Nobody waits for an older transaction, so no waits close a circle.',
    source: 'Rosenkrantz, Stearns and Lewis 1978, wait-die',
    ofStates: ofNodes(olderWaits),
  },
  {
    name: 'aborts-leave-nothing',
    promise: 'What an aborted transaction wrote is as it was before.',
    source: 'Bernstein et al. 1987, section 1.2',
    ofStates: ofNodes(abortsLeaveNothing),
    follow: followNode,
  },
  {
    name: 'all-is-decided',
    promise:
      'Every transaction comes to its end at all nodes, and leaves no lock, once they are all well.',
    source: 'Bernstein et al. 1987, section 7.3, AC5',
    duty: allIsDecided,
  },
  {
    name: 'journal-is-compacted',
    promise: 'A journal is never much longer than what it leads to: a snapshot takes its place.',
    source: 'docs/systems/two-phase-commit.md, "On disk"',
    ofStates: ofNodes(journalIsCompacted),
  },
  journalParses(FILE),
];
