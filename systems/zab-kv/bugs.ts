// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 5, rate: 300, concurrency: 30, timeLimitMs: 20_000 };
/** What shows only where several crashes come together. */
const patient = { nodes: 3, rate: 100, concurrency: 30, timeLimitMs: 60_000 };
/** Sessions that are shorter than most faults. */
const locking = {
  ...{ nodes: 5, rate: 100, concurrency: 20, timeLimitMs: 20_000 },
  options: { sessionMs: 400 },
};

export const ZAB_KV_BUGS: readonly PlantedBug[] = [
  {
    name: 'keep-old-entries',
    breaks:
      'Who accepts an epoch takes over the history of its leader: a follower keeps what the leader does not have.',
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'late-subscription',
    breaks:
      'A follower gets all that its leader proposes: it misses what is proposed while it takes over the history.',
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'volatile-epochs',
    breaks:
      'Epochs only grow, and name one leader each: a crash makes nodes forget which they have promised and accepted.',
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings: patient,
  },
  {
    name: 'epoch-only-election',
    breaks:
      'A leader has the latest history of a quorum: the last epoch is compared, and not what there is of it.',
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings: patient,
  },
  {
    name: 'sync-by-follower',
    breaks: 'What is read after a `sync` is the latest: nodes answer it without asking the leader.',
    workload: 'register',
    nemesis: ['partition'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'forget-seen',
    breaks:
      'A client that turns to another node sees no less than before: the place that it names is not waited for.',
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    consistency: ['sequential'],
    settings: { ...settings, options: { reads: 'local' } },
  },
  {
    name: 'watch-after-read',
    breaks:
      'Who watches is told of every change: the watch begins when it is set, not where the last answer ended.',
    workload: 'watch',
    nemesis: [],
    seedsMax: 20,
    settings,
  },
  {
    name: 'own-clock-sessions',
    breaks:
      'All nodes agree on which sessions live: each ends those that it has not heard of for too long.',
    workload: 'lock',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: locking,
  },
  {
    name: 'deaf-to-signs',
    breaks:
      'A session lives as long as its client gives signs of life: its time is counted from its beginning.',
    workload: 'lock',
    nemesis: [],
    seedsMax: 20,
    settings: locking,
  },
  {
    name: 'nodes-not-kept',
    breaks: 'Ephemeral nodes outlive a crash of the servers: snapshots leave them out.',
    workload: 'lock',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: locking,
  },
];
