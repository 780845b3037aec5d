// What must hold inside: of each copy, and of all of them when a client is told something.

import type { NodeId } from '../../src/node/types.ts';
import type { InspectedNode, LookInside, WatchLife } from '../../src/system/invariant.ts';
import type { Invariant } from '../../src/system/system.ts';
import { isLater, type Stamp, UNWRITTEN } from '../registers/stamps.ts';
import { type SyncedStamps, syncedStamps } from '../registers/synced-stamps.ts';
import { count } from '../wire/wording.ts';
import type { QuorumState } from './node.ts';

const ABD = 'Attiya, Bar-Noy and Dolev 1995, section 3';

export const QUORUM_REGISTER_INVARIANTS: readonly Invariant[] = [
  {
    name: 'versions-only-grow',
    promise: 'A replica never reverts to an earlier version of a key, even across crashes.',
    source: ABD,
    ofStates: versionsOnlyGrow,
  },
  {
    name: 'told-at-quorum',
    promise: 'Every version reported to a client is on the disks of a quorum.',
    source: ABD,
    ofStates: toldAtQuorum,
  },
];

function versionsOnlyGrow(): WatchLife {
  const known = new Map<NodeId, Map<string, Stamp>>();
  return (node) => {
    const { replica } = stateOf(node);
    const stamps = known.get(node.id) ?? new Map<string, Stamp>();
    known.set(node.id, stamps);
    let looked = 0;
    // A new life begins with all that the last one had.
    let keys: Iterable<string> = [...stamps.keys()];
    return () => {
      for (const key of keys) {
        const { stamp } = replica.synced.get(key) ?? UNWRITTEN;
        const before = stamps.get(key) ?? UNWRITTEN.stamp;
        if (isLater(before, stamp)) {
          const summary = `${node.id} reverted ${key} from version ${before.join(' ')} to version ${stamp.join(' ')}`;
          return { summary, nodes: [node.id] };
        }
        stamps.set(key, stamp);
      }
      keys = looked === replica.changes.length ? [] : replica.changes.slice(looked);
      looked = replica.changes.length;
      return null;
    };
  };
}

function toldAtQuorum(): WatchLife {
  /** The last life of each: what it had on disk is there while it is down. */
  const replicas = new Map<NodeId, SyncedStamps>();
  return (node): LookInside | null => {
    const state = stateOf(node);
    const { settings } = state;
    // The others have not promised it.
    if (settings.promise !== 'linearizable') return null;
    replicas.set(node.id, syncedStamps(node));
    let { told } = state;
    return () => {
      if (state.told === told || state.told === null) return null;
      told = state.told;
      const { key, stamp } = told;
      const holders = [...replicas].filter(([, stampOf]) => !isLater(stamp, stampOf(key)));
      if (holders.length >= settings.writeQuorum) return null;
      const ids = holders.map(([id]) => id);
      return {
        summary: `${node.id} reported version ${stamp.join(' ')} of ${key} to a client, but it is on disk on only ${ids.length} of ${count(settings.copies, 'replica')}`,
        nodes: [node.id, ...ids.filter((id) => id !== node.id)],
        values: { key, onDisk: ids },
      };
    };
  };
}

const stateOf = ({ state }: InspectedNode): QuorumState => state as QuorumState;
