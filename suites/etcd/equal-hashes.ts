// Compares the members' key-value stores by their hashes at one revision, as etcd's robustness tests
// do. This finds a member that has diverged even if no client reads the keys that differ.

import type { Invariant, LookAtStatuses } from 'ordeal';

export const equalHashes: Invariant = {
  name: 'equal-hashes',
  promise: 'Members have the same key-value history up to any revision that they share.',
  source: "etcd's robustness tests, client/kvhash.go",
  ofStatuses: (): LookAtStatuses => (statuses) => {
    const first = new Map<string, { readonly node: string; readonly hash: string }>();
    for (const [node, status] of statuses) {
      const { cluster, hashRevision, hash } = status?.details ?? {};
      if (typeof hashRevision !== 'string' || typeof hash !== 'string') continue;
      const store = `${cluster} ${hashRevision}`;
      const other = first.get(store) ?? { node, hash };
      first.set(store, other);
      if (other.hash === hash) continue;
      return {
        summary: `${other.node} and ${node} have different key-value hashes at revision ${hashRevision}`,
        nodes: [other.node, node],
        values: { revision: hashRevision, [other.node]: other.hash, [node]: hash },
      };
    }
    return null;
  },
};
