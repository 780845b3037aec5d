// Lets invariants read a node's records from the simulated disk, instead of trusting the node's own
// account of what it has synced.

import type { InspectedNode } from '../../src/system/invariant.ts';
import { salvage } from './framing.ts';
import { FILE } from './stable-state.ts';

/** Returns a function that folds the records that a crash would leave in the file right now. */
export function foldSynced<Stored, State>(
  node: Pick<InspectedNode, 'followSynced'>,
  file: string,
  empty: () => State,
  add: (state: State, record: Stored) => State,
): () => State {
  const next = node.followSynced(file);
  let state = empty();
  return () => {
    const writes = next();
    const replaced = writes.findLastIndex(({ replaces }) => replaces);
    if (replaced >= 0) state = empty();
    for (const { text } of writes.slice(Math.max(0, replaced))) {
      for (const json of salvage(text)) state = add(state, JSON.parse(json) as Stored);
    }
    return state;
  };
}

/** The synced content of a node's `StableState`; null before the first sync. */
export function syncedStableState<State>(node: InspectedNode): () => State | null {
  return foldSynced<State, State | null>(
    node,
    FILE,
    () => null,
    (_, state) => state,
  );
}
