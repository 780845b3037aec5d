// The versions that a replica has on its simulated disk, for invariants.

import type { InspectedNode } from '../../src/system/invariant.ts';
import { foldSynced } from '../wire/synced-records.ts';
import { FILE, type KeyVersion } from './replica.ts';
import { isLater, type Stamp, UNWRITTEN } from './stamps.ts';

/** Returns the latest synced stamp of a key. */
export type SyncedStamps = (key: string) => Stamp;

export function syncedStamps(node: InspectedNode): SyncedStamps {
  const synced = foldSynced(
    node,
    FILE,
    () => new Map<string, Stamp>(),
    (stamps, { key, stamp }: KeyVersion) =>
      isLater(stamp, stamps.get(key) ?? UNWRITTEN.stamp) ? stamps.set(key, stamp) : stamps,
  );
  return (key) => synced().get(key) ?? UNWRITTEN.stamp;
}
