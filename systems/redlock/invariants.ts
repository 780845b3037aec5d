// What must hold inside: of each store, and of all of them when somebody is told that it has a
// lock.

import type { NodeId } from '../../src/node/types.ts';
import type { WatchLife } from '../../src/system/invariant.ts';
import type { Invariant } from '../../src/system/system.ts';
import { fencedWrites } from '../protected-store/invariants.ts';
import { syncedStableState } from '../wire/synced-records.ts';
import { count } from '../wire/wording.ts';
import type { LockStoreState } from './lock-store.ts';
import type { RedlockState } from './node.ts';

export const REDLOCK_INVARIANTS: readonly Invariant[] = [
  {
    name: 'lock-at-majority',
    promise: 'A granted lock is on the disks of a majority of the stores.',
    source:
      'Sanfilippo, "Distributed Locks with Redis", sections "Safety Argument" and "Performance, Crash Recovery and fsync"',
    ofStates: lockAtMajority,
  },
  {
    name: 'fenced-writes',
    promise:
      'The protected store never reverts to a write older than one it accepted or had on disk.',
    source: 'Kleppmann 2016, "How to do distributed locking"',
    ofStates: fencedWrites,
  },
];

function lockAtMajority(): WatchLife {
  /** The last life of each: what it had on disk is there while it is down. */
  const stores = new Map<NodeId, () => LockStoreState | null>();
  return (node) => {
    const { id, state } = node;
    const redlock = state as RedlockState;
    const { store, majority } = redlock;
    // The protected store is no store of locks.
    if (store === undefined) return null;
    stores.set(id, syncedStableState(node));
    let { told } = redlock;
    return () => {
      if (redlock.told === told || redlock.told === null) return null;
      told = redlock.told;
      const { lock, value } = told;
      const holders = [...stores].filter(([, synced]) => synced()?.locks[lock]?.value === value);
      if (holders.length >= majority) return null;
      const ids = holders.map(([holder]) => holder);
      return {
        summary: `${id} granted ${lock}, but it is on disk on only ${count(ids.length, 'store')}; expected at least ${majority}`,
        nodes: [id, ...ids.filter((holder) => holder !== id)],
        values: { lock, onDisk: ids },
      };
    };
  };
}
