// The planted bugs: what each breaks and what finds it. Where a bug acts, the code reads its switch
// in one line.

import type { PlantedBug } from '../../src/system/system.ts';

const SETTINGS = { nodes: 5, rate: 300, concurrency: 20, timeLimitMs: 20_000 } as const;

export const TWO_PHASE_COMMIT_BUGS: readonly PlantedBug[] = [
  {
    name: 'forget-decision',
    breaks: 'A decision is final. Bug: the coordinator sends it before syncing.',
    workload: 'atomic-commit',
    nemesis: ['loss', 'kill'],
    seedsMax: 20,
    settings: SETTINGS,
  },
  {
    name: 'unsynced-prepare',
    breaks:
      'A participant that voted yes can commit after a crash. Bug: the vote is sent before the sync.',
    workload: 'atomic-commit',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: SETTINGS,
  },
  {
    name: 'unilateral-abort',
    breaks: 'A participant that voted yes waits for the decision. Bug: it aborts after a timeout.',
    workload: 'atomic-commit',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings: SETTINGS,
  },
  {
    name: 'unilateral-commit',
    breaks: 'A participant that voted yes waits for the decision. Bug: it commits after a timeout.',
    workload: 'atomic-commit',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings: SETTINGS,
  },
  {
    name: 'early-lock-release',
    breaks: 'Undecided writes are invisible. Bug: locks are released with the vote.',
    workload: 'list-append',
    nemesis: ['loss', 'kill', 'partition'],
    seedsMax: 20,
    settings: SETTINGS,
  },
  {
    name: 'no-read-locks',
    breaks: 'Reads are repeatable. Bug: they take no locks.',
    workload: 'list-append',
    nemesis: ['partition', 'pause'],
    seedsMax: 10,
    settings: SETTINGS,
  },
  {
    name: 'read-uncommitted',
    breaks: 'Reads see only committed data. Bug: they take no locks and see uncommitted writes.',
    workload: 'list-append',
    nemesis: ['partition', 'pause'],
    seedsMax: 10,
    settings: SETTINGS,
  },
  {
    name: 'retry-applies-twice',
    breaks: 'A retried transaction takes effect once. Bug: its outcome is not looked up.',
    workload: 'list-append',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings: SETTINGS,
  },
  {
    name: 'lost-abort',
    breaks: 'An aborted transaction has no effect. Bug: its writes are not undone.',
    workload: 'list-append',
    nemesis: ['partition', 'kill'],
    seedsMax: 10,
    settings: SETTINGS,
  },
  {
    name: 'recover-as-commit',
    breaks:
      'A participant that voted yes waits for the decision. Bug: it presumes commit after a crash.',
    workload: 'atomic-commit',
    nemesis: ['loss', 'kill'],
    seedsMax: 20,
    settings: SETTINGS,
  },
];

/** The switches, one per planted bug. */
export interface Bugs {
  readonly forgetDecision: boolean;
  readonly unsyncedPrepare: boolean;
  readonly unilateralAbort: boolean;
  readonly unilateralCommit: boolean;
  readonly earlyLockRelease: boolean;
  readonly noReadLocks: boolean;
  readonly readUncommitted: boolean;
  readonly retryAppliesTwice: boolean;
  readonly lostAbort: boolean;
  readonly recoverAsCommit: boolean;
}

/** The switches, from the names switched on for a run. */
export function bugSwitches(names: ReadonlySet<string>): Bugs {
  return {
    forgetDecision: names.has('forget-decision'),
    unsyncedPrepare: names.has('unsynced-prepare'),
    unilateralAbort: names.has('unilateral-abort'),
    unilateralCommit: names.has('unilateral-commit'),
    earlyLockRelease: names.has('early-lock-release'),
    noReadLocks: names.has('no-read-locks'),
    readUncommitted: names.has('read-uncommitted'),
    retryAppliesTwice: names.has('retry-applies-twice'),
    lostAbort: names.has('lost-abort'),
    recoverAsCommit: names.has('recover-as-commit'),
  };
}
