// Whom a fault strikes, in words that mean the same in every run: how many, what they were, and how
// the cluster was. Coverage is counted by it.

import type { NodeId } from '../node/types.ts';
import type { Hit, Size } from '../runtime/faults.ts';
import { type Asks, type Deed, nodesIn, nodesOfDeed } from './vocabulary/asks.ts';
import type { ClusterView } from './vocabulary/cluster-view.ts';

/** What a fault does, to whom it may do it, and how that was right before. */
interface Struck {
  readonly moment: string | undefined;
  readonly asks: readonly Asks[];
  readonly deeds: readonly Deed[];
  /** All there are. */
  readonly nodes: readonly NodeId[];
  /** How many of them are active. Default: all. */
  readonly size?: number;
  readonly view: ClusterView;
}

export function hitOf({
  moment,
  asks,
  deeds,
  nodes,
  view,
  size: active = nodes.length,
}: Struck): Hit {
  const { phase = 'stalled', roles = {}, clients = [], there } = view;
  const when = { phase, ...(there === undefined || moment === undefined ? {} : { moment }) };
  const struck = namesOf(asks, deeds).filter((name) => !view.stubs?.includes(name));
  const hitClients = struck.filter((name) => !nodes.includes(name));
  // The node at the other end of a client's connection is not what was aimed at.
  if (hitClients.length > 0) {
    const all = new Set(clients.flatMap(({ from, to }) => [from, to]));
    const size = sizeOf(hitClients.length, [...all].filter((name) => !nodes.includes(name)).length);
    return { size, roles: ['client'], ...when };
  }
  const said = new Set(struck.map((node) => roles[node] ?? 'silent'));
  return { size: sizeOf(struck.length, active), roles: [...said].sort(), ...when };
}

function sizeOf(struck: number, all: number): Size {
  if (struck <= 1) return 'one';
  if (struck >= all) return 'all';
  return struck > all / 2 ? 'majority' : 'minority';
}

function namesOf(asks: readonly Asks[], deeds: readonly Deed[]): readonly string[] {
  const names = new Set(asks.flatMap(nodesIn).concat(deeds.flatMap(nodesOfDeed)));
  for (const { node } of asks.flatMap(({ outside = [] }) => outside)) names.add(node);
  for (const node of asks.flatMap(({ holds = [] }) => holds.flatMap(({ isolated }) => isolated))) {
    names.add(node);
  }
  return names.size > 0 ? [...names] : mostCutOff(asks);
}

/**
 * Of links those ends that have the most of them: where n1 and n2 are cut off from n3, n4 and n5,
 * the fault is one of n1 and n2.
 */
function mostCutOff(asks: readonly Asks[]): readonly string[] {
  const links = new Map<string, number>();
  for (const { from, to } of asks.flatMap((each) => each.links ?? [])) {
    for (const end of [from, to]) links.set(end, (links.get(end) ?? 0) + 1);
  }
  const most = Math.max(...links.values());
  return [...links].flatMap(([end, number]) => (number === most ? [end] : []));
}
