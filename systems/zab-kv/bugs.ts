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
      'A follower that accepts an epoch adopts the leader’s history. Bug: it keeps entries that the leader lacks.',
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'late-subscription',
    breaks: 'A follower receives every proposal. Bug: it misses those made while it synchronises.',
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'volatile-epochs',
    breaks:
      'Epochs only increase, with one leader each. Bug: a crash loses promised and accepted epochs.',
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings: patient,
  },
  {
    name: 'epoch-only-election',
    breaks:
      'A leader has the latest history of a quorum. Bug: elections compare only the last epoch, not its entries.',
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings: patient,
  },
  {
    name: 'sync-by-follower',
    breaks:
      'A read after `sync` is current. Bug: nodes answer `sync` without contacting the leader.',
    workload: 'register',
    nemesis: ['partition'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'forget-seen',
    breaks:
      'Reads stay monotonic when a client switches nodes. Bug: the node does not wait for the client’s last seen position.',
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    consistency: ['sequential'],
    settings: { ...settings, options: { reads: 'local' } },
  },
  {
    name: 'watch-after-read',
    breaks:
      'Watchers receive every change. Bug: a watch starts when it is set, not where the last reply ended.',
    workload: 'watch',
    nemesis: [],
    seedsMax: 20,
    settings,
  },
  {
    name: 'own-clock-sessions',
    breaks: 'All nodes agree on live sessions. Bug: each node expires sessions by its own timer.',
    workload: 'lock',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: locking,
  },
  {
    name: 'deaf-to-signs',
    breaks: 'Heartbeats keep a session alive. Bug: its timeout counts from its creation.',
    workload: 'lock',
    nemesis: [],
    seedsMax: 20,
    settings: locking,
  },
  {
    name: 'nodes-not-kept',
    breaks: 'Ephemeral nodes survive server crashes. Bug: snapshots omit them.',
    workload: 'lock',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: locking,
  },
];
