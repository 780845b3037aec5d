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
    breaks:
      'A node that voted yes can commit after a crash. Bug: the vote is sent before the sync.',
    nemesis: ['kill'],
    ...found,
  },
  {
    name: 'presumed-abort',
    breaks: 'A recovering node requests the decision. Bug: it presumes abort.',
    nemesis: ['kill'],
    ...found,
  },
  {
    name: 'two-phases',
    breaks:
      'No node commits while others are uncertain. Bug: the coordinator commits right after the votes.',
    nemesis: ['kill-at-sync'],
    ...found,
  },
  {
    name: 'count-nobody',
    breaks:
      'A quorum is committable before any node commits. Bug: the coordinator does not count the replies.',
    ...byQuorum,
  },
  {
    name: 'half-quorum',
    breaks: 'Commit and abort quorums intersect. Bug: the abort quorum is one node short.',
    ...byQuorum,
  },
  {
    name: 'lone-abort',
    breaks: 'Without a coordinator, aborting needs a quorum. Bug: a node aborts alone.',
    ...byQuorum,
  },
];
