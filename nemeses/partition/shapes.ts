// The shapes of partitions, and what each comes down to in a cluster.

import { unreachable } from '../../src/base/errors.ts';
import type { Random } from '../../src/base/random.ts';
import type { ClusterView } from '../../src/faults/vocabulary/cluster-view.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Link } from '../../src/runtime/faults.ts';
import { VOTERS_MIN } from '../../src/system/quorum.ts';
import { chooseTargets } from '../parts/targets.ts';
import { reaim } from '../parts/used-links.ts';
import { cutBetween, cutBridge, cutMajorityRing, cutOneWay } from './grudges.ts';

/** How a partition cuts the cluster (Jepsen's grudges). */
export type PartitionShape =
  'halves' | 'one-node' | 'leader' | 'majority-ring' | 'bridge' | 'one-way' | 'zone';

/** The links to cut; `note` says what could not be done as planned. */
export interface Cut {
  readonly cut: readonly Link[];
  readonly note?: string;
  /** The nodes that the shape cuts off from the rest. Absent if it has no such side. */
  readonly isolated?: readonly NodeId[];
}

/** The links of a shape in this cluster, or one used link if the shape would cut none. */
export function cutLinks(shape: PartitionShape, view: ClusterView, random: Random): Cut {
  const planned = cutShape(shape, view, random);
  if (shape === 'zone') return planned;
  // One way, only the replies are cut: TCP then stalls after the first request has arrived.
  const used = reaim(planned.cut, shape === 'one-way' ? 'in' : 'both', view, random);
  return used === null ? planned : { cut: used.links, note: used.note };
}

/** One node has no links: then nothing is cut. */
function cutShape(shape: PartitionShape, view: ClusterView, random: Random): Cut {
  if (view.nodes.length < 2) return { cut: [], note: 'one node has no links to cut' };
  const order = random.shuffle(view.nodes);
  const voters = order.filter((node) => view.group?.voters.includes(node));
  const voting = voters.length >= VOTERS_MIN ? voters : order;
  switch (shape) {
    case 'halves': {
      const isolated = order.slice(0, Math.floor(order.length / 2));
      return { cut: cutBetween(isolated, order.slice(isolated.length)), isolated };
    }
    case 'one-node':
      return isolate(order[0] as NodeId, view);
    case 'leader':
      if (view.leader !== null) return isolate(view.leader, view, view.group?.gateways);
      return {
        ...isolate(order[0] as NodeId, view),
        note: 'no leader was known: a node at random instead',
      };
    case 'majority-ring':
      return ringOrLess(voting, view);
    case 'bridge':
      return bridgeOrLess(voting, view, '');
    case 'one-way':
      return oneWay(order, view, random);
    case 'zone': {
      const { nodes, ...note } = chooseTargets({ select: 'zone' }, view, random);
      const others = view.nodes.filter((node) => !nodes.includes(node));
      return { cut: cutBetween(nodes, others), ...note };
    }
    default:
      return unreachable(shape);
  }
}

function isolate(node: NodeId, view: ClusterView, kept: readonly NodeId[] = []): Cut {
  const others = view.nodes.filter((other) => other !== node && !kept.includes(other));
  return { cut: cutBetween([node], others), isolated: [node] };
}

/** On three nodes a bridge is what a ring is on more: each sees a majority, no two the same. */
function ringOrLess(order: readonly NodeId[], view: ClusterView): Cut {
  const cut = cutMajorityRing(order);
  if (cut !== null) return { cut };
  return bridgeOrLess(order, view, `${order.length} nodes make no majority ring: `);
}

function bridgeOrLess(order: readonly NodeId[], view: ClusterView, why: string): Cut {
  const cut = cutBridge(order);
  if (cut !== null) return why === '' ? { cut } : { cut, note: `${why}a bridge instead` };
  return {
    ...isolate(order[0] as NodeId, view),
    note: `${why === '' ? `${order.length} nodes make no bridge: ` : why}one node cut off instead`,
  };
}

/**
 * One node, every other time the leader where it is known, that is no more heard or hears no more.
 * Either leaves a node that takes part in half of what goes on, which no symmetric cut does.
 */
function oneWay(order: readonly NodeId[], view: ClusterView, random: Random): Cut {
  const leading = random.chance(1, 2) ? view.leader : null;
  const node = leading ?? (order[0] as NodeId);
  const others = view.nodes.filter((other) => other !== node);
  const deaf = random.chance(1, 2);
  return { cut: deaf ? cutOneWay(others, [node]) : cutOneWay([node], others), isolated: [node] };
}
