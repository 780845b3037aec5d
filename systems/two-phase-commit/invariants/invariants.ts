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
    promise: 'All nodes reach the same decision on a transaction, and never change it.',
    source: 'Bernstein et al. 1987, section 7.3, AC1 and AC2',
    ofStates: ofNodes(oneOutcome),
    follow: followNode,
  },
  {
    name: 'promises-before-commit',
    promise: 'A transaction commits only after every participant has its yes vote on disk.',
    source: 'Bernstein et al. 1987, section 7.3, AC3, and 7.4',
    ofStates: ofNodes(promisesBeforeCommit),
    follow: followNode,
  },
  {
    name: 'commit-on-disk-first',
    promise: 'A commit is announced only after it is on the coordinator’s disk.',
    source: 'Mohan, Lindsay and Obermarck 1986, presumed abort',
    ofStates: ofNodes(commitOnDiskFirst),
  },
  {
    name: 'in-doubt-waits',
    promise: 'A participant that voted yes never decides alone.',
    source: 'Bernstein et al. 1987, section 7.4, uncertainty period',
    ofStates: ofNodes(inDoubtWaits),
    follow: followNode,
  },
  {
    name: 'committed-once',
    promise: 'A retried transaction commits once.',
    source: 'systems/two-phase-commit/README.md, "Idempotent retries"',
    ofStates: ofNodes(committedOnce),
    follow: followNode,
  },
  {
    name: 'locked-until-decided',
    promise:
      'A transaction holds its read and write locks against conflicting transactions until it is decided.',
    source: 'Bernstein et al. 1987, chapter 3, strict two-phase locking',
    ofStates: ofNodes(lockedUntilDecided),
    follow: followNode,
  },
  {
    name: 'older-waits',
    promise: 'No transaction waits for an older one, so there are no deadlocks.',
    source: 'Rosenkrantz, Stearns and Lewis 1978, wait-die',
    ofStates: ofNodes(olderWaits),
  },
  {
    name: 'aborts-leave-nothing',
    promise: 'An aborted transaction’s writes are undone.',
    source: 'Bernstein et al. 1987, section 1.2',
    ofStates: ofNodes(abortsLeaveNothing),
    follow: followNode,
  },
  {
    name: 'all-is-decided',
    promise:
      'Once all nodes are healthy, every transaction finishes everywhere and leaves no lock.',
    source: 'Bernstein et al. 1987, section 7.3, AC5',
    duty: allIsDecided,
  },
  {
    name: 'journal-is-compacted',
    promise: 'Snapshots keep a journal from growing much larger than its state.',
    source: 'systems/two-phase-commit/README.md, "On disk"',
    ofStates: ofNodes(journalIsCompacted),
  },
  journalParses(FILE),
];
