// What must hold inside of the ring, besides what holds of the log on which its changes stand.

import type { NodeId } from '../../src/node/types.ts';
import type { InspectedNode, LookInside, WatchLife } from '../../src/system/invariant.ts';
import type { Invariant } from '../../src/system/system.ts';
import { RAFT_INVARIANTS } from '../raft/invariants/invariants.ts';
import { isLater } from '../registers/stamps.ts';
import { type SyncedStamps, syncedStamps } from '../registers/synced-stamps.ts';
import { includeMajority } from '../replicated/group.ts';
import type { RingView } from './node.ts';

export const RING_KV_INVARIANTS: readonly Invariant[] = [
  ...RAFT_INVARIANTS,
  {
    name: 'told-at-owners',
    promise: 'Every version reported to a client is on the disks of a majority of its owners.',
    source: 'Lynch and Shvartsman 2002, section 5.2',
    ofStates: toldAtOwners,
  },
];

function toldAtOwners(): WatchLife {
  /** The last life of each: what it had on disk is there while it is down. */
  const views = new Map<NodeId, RingView>();
  const disks = new Map<NodeId, SyncedStamps>();
  return (node): LookInside => {
    const view = viewOf(node);
    views.set(node.id, view);
    disks.set(node.id, syncedStamps(node));
    let { told } = view;
    return () => {
      if (view.told === told || view.told === null) return null;
      told = view.told;
      const { key, stamp } = told;
      const holders = [...disks].flatMap(([id, stampOf]) =>
        isLater(stamp, stampOf(key)) ? [] : [id],
      );
      const latest = [...views.values()].reduce((one, other) =>
        other.ring.version > one.ring.version ? other : one,
      );
      const owners = latest.ownersOf(key);
      if (includeMajority(holders, owners)) return null;
      const summary = `${node.id} reported version ${stamp.join(' ')} of ${key} to a client, but it is not on a majority of its owners’ disks (owners: ${owners.join(', ')}; on disk: ${holders.join(', ') || 'none'})`;
      return { summary, nodes: [node.id], values: { key, owners, onDisk: holders } };
    };
  };
}

const viewOf = ({ state }: InspectedNode): RingView =>
  (state as unknown as { readonly view: RingView }).view;
