// Which services and links of a run carried traffic, and which faults acted on them.

import { nemesisOf } from '../../../nemeses/index.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import { nodesIn, nodesOfDeed } from '../../faults/vocabulary/asks.ts';
import type { NodeId } from '../../node/types.ts';
import type { ServiceLink, ServiceResults } from '../../results/run.ts';
import type { Link, UsedLink } from '../../runtime/faults.ts';

export interface ObservedServices {
  /** The nodes, followed by the helpers. */
  readonly services: readonly NodeId[];
  readonly nodes: readonly NodeId[];
  readonly links: readonly UsedLink[];
  /** The services to which a client sent a request. */
  readonly requested: ReadonlySet<NodeId>;
}

/** The nodes and links on which a fault acted. */
interface Reach {
  readonly id: string;
  readonly nodes: readonly NodeId[];
  readonly links: readonly Link[];
}

/** Faults that left no evidence do not count. */
export function serviceResults(
  observed: ObservedServices,
  faults: readonly FaultRecord[],
): ServiceResults {
  const { services, nodes, requested } = observed;
  const reaches = faults
    .filter(({ evidence }) => evidence.effective)
    .sort((a, b) => a.injectedAt - b.injectedAt)
    .map(reachOf);
  const isService = (name: string): boolean => services.includes(name);
  const faultsOn = (matches: (one: string, other: string) => boolean): readonly string[] =>
    reaches
      .filter(({ links }) => links.some(({ from, to }) => matches(from, to) || matches(to, from)))
      .map(({ id }) => id);
  const all = services.map((name) => ({
    name,
    isNode: nodes.includes(name),
    faults: reaches.filter((reach) => reach.nodes.includes(name)).map(({ id }) => id),
  }));
  const links = withPorts(observed.links).map((link) => ({
    ...link,
    faults: faultsOn((one, other) => one === link.from && other === link.to),
  }));
  const clients = services
    .filter((to) => requested.has(to))
    .map((to) => ({ to, faults: faultsOn((one, other) => one === to && !isService(other)) }));
  const onUsedLinks = new Set(links.flatMap(({ faults }) => faults));
  return {
    all,
    links,
    clients,
    withoutFault: all
      .filter(({ name, faults }) => faults.length + faultsOn((one) => one === name).length === 0)
      .map(({ name }) => name),
    withoutRequest: services.filter(
      (name) => !requested.has(name) && !links.some(({ to }) => to === name),
    ),
    faultsOnUnusedLinks: faultsOn((one, other) => isService(one) && isService(other)).filter(
      (id) => !onUsedLinks.has(id),
    ),
  };
}

export function reachOf({ id, kind, resolved }: FaultRecord): Reach {
  const nemesis = nemesisOf(kind);
  const beats = nemesis.rhythm?.(resolved)?.beats ?? [];
  const asks = [nemesis.asks(resolved), ...beats.map((beat) => beat.asks)];
  if (nemesis.script !== undefined) asks.push(nemesis.script.scope(resolved));
  const damaged = (nemesis.once?.(resolved) ?? []).flatMap(nodesOfDeed);
  const changed = nemesis.procedure === undefined ? [] : (nemesis.actors?.(resolved) ?? []);
  return {
    id,
    nodes: [...asks.flatMap(nodesIn), ...damaged, ...changed],
    links: asks.flatMap(({ links = [] }) => links),
  };
}

/** Each link once, with all of its ports. */
function withPorts(used: readonly UsedLink[]): readonly Omit<ServiceLink, 'faults'>[] {
  const links = new Map<string, Omit<ServiceLink, 'faults'>>();
  for (const { from, to, port } of used) {
    const key = `${from} ${to}`;
    links.set(key, { from, to, ports: [...(links.get(key)?.ports ?? []), port] });
  }
  return [...links.values()];
}
