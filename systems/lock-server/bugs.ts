// The planted bugs: what each breaks and what finds it. Where a bug acts, the code reads its switch
// in one line.

import type { PlantedBug } from '../../src/system/system.ts';
import type { MachineBugs } from './machine.ts';

const SETTINGS = { nodes: 4, rate: 100, concurrency: 10, timeLimitMs: 20_000 } as const;

export const LOCK_SERVER_BUGS: readonly PlantedBug[] = [
  {
    name: 'no-fencing',
    breaks: 'The protected store rejects stale tokens. Bug: it accepts writes with any token.',
    workload: 'fenced-register',
    nemesis: ['partition', 'pause'],
    seedsMax: 20,
    settings: SETTINGS,
  },
  {
    name: 'wall-clock-lease',
    breaks: 'A lease lasts its full duration. Bug: expiry uses the wall clock.',
    workload: 'lease',
    nemesis: ['clock'],
    seedsMax: 20,
    settings: SETTINGS,
  },
  {
    name: 'release-by-anyone',
    breaks: 'Only the owner releases a lock. Bug: any client can.',
    workload: 'lock',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: SETTINGS,
  },
  {
    name: 'forget-on-restart',
    breaks: 'Locks survive a restart. Bug: snapshots omit them.',
    workload: 'lock',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: { ...SETTINGS, options: { snapshotEntries: 50 } },
  },
  {
    name: 'token-reuse',
    breaks: 'Tokens are unique. Bug: the counter resets when a node restores a snapshot.',
    workload: 'lock',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: { ...SETTINGS, options: { snapshotEntries: 50 } },
  },
  {
    name: 'expire-without-log',
    breaks:
      'A lease ends when its expiry is committed. Bug: the leader frees the lock when its timer fires.',
    workload: 'lease',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings: SETTINGS,
  },
  {
    name: 'stale-holder-read',
    breaks: 'Holder queries return the current holder. Bug: nodes answer from local state.',
    workload: 'lock',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: SETTINGS,
  },
  {
    name: 'grant-both',
    breaks:
      'One request is granted at a time. Bug: the head of the queue and a new request both are.',
    workload: 'lock',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: SETTINGS,
  },
];

/** The switches of a lock node; the protected store has its own. */
export interface LockBugs extends MachineBugs {
  readonly wallClockLease: boolean;
  readonly expireWithoutLog: boolean;
  readonly staleHolderRead: boolean;
}

/** The switches, from the names switched on for a run. */
export function lockBugs(names: ReadonlySet<string>): LockBugs {
  return {
    wallClockLease: names.has('wall-clock-lease'),
    releaseByAnyone: names.has('release-by-anyone'),
    forgetOnRestart: names.has('forget-on-restart'),
    tokenReuse: names.has('token-reuse'),
    expireWithoutLog: names.has('expire-without-log'),
    staleHolderRead: names.has('stale-holder-read'),
    grantBoth: names.has('grant-both'),
  };
}
