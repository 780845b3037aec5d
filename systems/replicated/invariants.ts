// What must hold of replicas, whatever protocol they follow. A system says what there is to look
// at.

import type { Json } from '../../src/base/json.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { InspectedNode, Objection, WatchLife } from '../../src/system/invariant.ts';
import type { NodeStatus } from '../../src/system/system.ts';
import { remember } from '../commit/agreement.ts';
import { sameJson } from '../kv/same-json.ts';
import { sentenceList } from '../wire/wording.ts';

/** What a node has come to hold since it was asked last: of what, and the value. */
export type News = () => readonly (readonly [what: string, value: Json])[];

/** Nodes agree on every recent value. `follow` begins with each life of a node. */
export function agreement(follow: (node: InspectedNode) => News): () => WatchLife {
  return () => {
    const first = new Map<string, { readonly id: NodeId; readonly value: Json }>();
    return (node) => {
      const news = follow(node);
      return () => {
        for (const [what, value] of news()) {
          const known = first.get(what) ?? { id: node.id, value };
          remember(first, what, known);
          if (known.value === value || sameJson(known.value, value)) continue;
          const summary = `${known.id} and ${node.id} have different values for ${what}`;
          return { summary, nodes: [known.id, node.id], values: { values: [known.value, value] } };
        }
        return null;
      };
    };
  };
}

/**
 * A number of a node never falls; in a crash it may only as far as it was not on disk. `follow`
 * begins with each life of a node.
 */
export function neverFalls(
  what: string,
  follow: (node: InspectedNode) => () => number,
): () => WatchLife {
  return () => {
    const onDisk = new Map<NodeId, number>();
    return (node) => {
      const { disk, id } = node;
      const numberOf = follow(node);
      let highest = onDisk.get(id) ?? 0;
      let change = 0;
      return () => {
        const number = numberOf();
        if (number < highest) {
          const summary = `the ${what} of ${id} decreased from ${highest} to ${number}`;
          return { summary, nodes: [id] };
        }
        if (number > highest) change = disk.written;
        highest = number;
        if (change <= disk.synced) onDisk.set(id, number);
        return null;
      };
    };
  };
}

/** Replicas whose status tells that they have `applied` less than others. */
export function lagging(statuses: ReadonlyMap<NodeId, NodeStatus | null>): Objection | null {
  const applied = new Map<string, number>();
  for (const [id, status] of statuses) {
    const index = status?.details['applied'];
    if (typeof index === 'number') applied.set(id, index);
  }
  const latest = Math.max(...applied.values());
  const behind = [...applied].filter(([, index]) => index < latest).map(([id]) => id);
  if (behind.length === 0) return null;
  const summary = `${sentenceList(behind)} did not apply entry ${latest}, although other replicas did and no fault was active`;
  return { summary, nodes: behind, values: { applied: Object.fromEntries(applied) } };
}
