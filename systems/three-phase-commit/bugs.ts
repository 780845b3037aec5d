// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { rate: 200, concurrency: 20, timeLimitMs: 10_000 };
const found = { workload: 'atomic-commit', seedsMax: 20, settings };
/** What only a partition shows, in the setting that must bear it. */
const byQuorum = {
  ...found,
  nemesis: ['partition'],
  settings: { ...settings, options: { termination: 'quorum' } },
};

export const THREE_PHASE_COMMIT_BUGS: readonly PlantedBug[] = [
  {
    name: 'unsynced-vote',
    breaks: 'Who voted yes can commit after a crash: the vote leaves before the disk has it.',
    nemesis: ['kill'],
    ...found,
  },
  {
    name: 'presumed-abort',
    breaks: 'Who was away asks what was decided: it takes what it does not know for aborted.',
    nemesis: ['kill'],
    ...found,
  },
  {
    name: 'two-phases',
    breaks: 'Nobody commits while others are uncertain: the coordinator does after the votes.',
    nemesis: ['kill-at-sync'],
    ...found,
  },
  {
    name: 'count-nobody',
    breaks:
      'A quorum is committable before anybody commits: the coordinator asks for it, and does not count the answers.',
    ...byQuorum,
  },
  {
    name: 'half-quorum',
    breaks:
      'A quorum that commits and one that aborts have a node in common: one less is taken for enough to abort.',
    ...byQuorum,
  },
  {
    name: 'lone-abort',
    breaks: 'Who misses the coordinator aborts only with a quorum: it does so by itself.',
    ...byQuorum,
  },
];
