// From dependencies to cycles: components, then the shortest cycle of each kind in each of them.

import { components } from './components.ts';
import { type CycleKind, cycleKinds } from './cycle-kinds.ts';
import { CycleSearches } from './cycle-search.ts';
import { type EdgeList, PROCESS, REALTIME, RW, WR } from './edge-list.ts';
import { EXAMPLES_MAX, WITNESS_SIZE_MAX } from './findings.ts';
import { attempt, isLong, OverAllowance, type Pulse, Stopped, withAllowance } from './limit.ts';
import {
  type LocalGraph,
  localGraph,
  type RealTimeEdges,
  withImmediateTime,
} from './local-graph.ts';
import { boundary } from './models.ts';
import type { OrderGraph } from './order-graph.ts';
import { type VersionOrder, withShortcuts } from './shortcuts.ts';
import type { TransactionTable } from './transactions.ts';
import type { LocalCycle, VersionSpan } from './try-cycle.ts';

/**
 * Larger components are not searched a second time for a cycle between immediate neighbours in
 * time.
 */
const NEIGHBOURS_SIZE_MAX = 5_000;

export interface Cycle extends Ring {
  /** `G0`, `G-single-item-realtime` … */
  readonly kind: string;
  /** How many transactions the component of the cycle has. */
  readonly componentSize: number;
  /**
   * The shortest of its kind between immediate neighbours in time, where that is another one: real
   * time is transitive, so a cycle of two may leap over a thousand transactions, and this one shows
   * the way between.
   */
  readonly neighbours: Ring | undefined;
}

export interface Ring {
  /** Transactions; edge i goes from txns[i] to txns[i + 1], the last one back to txns[0]. */
  readonly txns: readonly number[];
  /** The relation of each edge, as in edge-list.ts. */
  readonly relations: readonly number[];
  /** For each edge that skips versions, the two that it connects. */
  readonly spans: readonly (VersionSpan | undefined)[];
}

export interface CycleOptions {
  readonly pulse: Pulse;
  readonly onCycle: (cycle: Cycle) => void;
  readonly realTimeEdges?: RealTimeEdges | undefined;
  /** Kinds on which the verdict depends. If there is such a cycle, at least one is found. */
  readonly decisive?: ReadonlySet<string> | undefined;
  /** Allows long cycles to be shortened. */
  readonly versions?: VersionOrder;
}

/** The allowance of one search: passes over its component, plus its share of a fixed amount. */
const ALLOWANCE = { passes: 4, long: 200_000, short: 50_000_000 } as const;

/**
 * The shortest cycle of each kind in each component that a search finds within its allowance. A kind
 * is skipped if short cycles of the same component already rule out every model that it would. If
 * `pulse` stops the search, the cycles found so far are reported before its error is thrown.
 * Returns whether the graph is acyclic.
 */
export function findCycles(
  table: TransactionTable,
  edges: EdgeList,
  order: OrderGraph,
  { pulse, onCycle, realTimeEdges = 'any', decisive, versions }: CycleOptions,
): boolean {
  const data = edges.adjacency(table.count);
  const localOf = new Int32Array(table.count).fill(-1);
  const kinds = cycleKinds(order.kind);
  const parts = components(table.count, data, order);
  const share = (isLong(table) ? ALLOWANCE.long : ALLOWANCE.short) / parts.length;
  const counts = new Map<string, number>();
  const unfinished: (readonly [CycleSearches, CycleKind])[] = [];
  const limited = ({ to, members }: LocalGraph): Pulse =>
    withAllowance(pulse, share + ALLOWANCE.passes * (to.length + members.length));
  const completed = (graph: LocalGraph, kind: CycleKind, cycle: LocalCycle): Cycle => {
    const name = kindOfCycle(cycle.relations);
    counts.set(name, (counts.get(name) ?? 0) + 1);
    const isDescribed = counts.get(name)! <= EXAMPLES_MAX;
    return {
      kind: name,
      ...rotated(graph, isDescribed ? shortened(graph, kind, cycle, versions) : cycle),
      componentSize: graph.members.length,
      neighbours: isDescribed ? neighboursOf(graph, kind, cycle, limited(graph)) : undefined,
    };
  };
  for (const members of parts) {
    pulse();
    const graph = localGraph(table, data, order, members, localOf, realTimeEdges);
    const searches = new CycleSearches(graph);
    const found: Cycle[] = [];
    const stopped = attempt(() => {
      for (const kind of kinds) {
        if (!isWanted(kind, found)) continue;
        pulse(members.length);
        const { cycle, stop } = shortest(searches, kind, limited(graph));
        if (cycle !== undefined) {
          const isNews = saysMore(kind.name, found);
          if (isNews || cycle.nodes.length <= WITNESS_SIZE_MAX)
            found.push(completed(graph, kind, cycle));
        }
        if (stop instanceof OverAllowance) unfinished.push([searches, kind]);
        else if (stop !== undefined) throw stop;
      }
    });
    found.sort((a, b) => Number(isShort(b)) - Number(isShort(a))).forEach(onCycle);
    if (stopped instanceof Stopped) throw stopped;
  }
  for (const [searches, kind] of unfinished) {
    if (decisive?.has(kind.name) !== true) continue;
    if ([...counts.keys()].some((name) => decisive.has(name))) break;
    const [first] = searches.cycles(kind, pulse);
    if (first !== undefined) onCycle(completed(searches.graph, kind, first));
  }
  return parts.length === 0;
}

function shortest(
  searches: CycleSearches,
  kind: CycleKind,
  pulse: Pulse,
): { readonly cycle: LocalCycle | undefined; readonly stop: Stopped | undefined } {
  let cycle: LocalCycle | undefined;
  const stop = attempt((): undefined => {
    for (const shorter of searches.cycles(kind, pulse)) cycle = shorter;
  });
  return { cycle, stop };
}

function isShort({ txns }: Ring): boolean {
  return txns.length <= WITNESS_SIZE_MAX;
}

/** Real time often gives a short witness where the dependencies alone give a long one. */
function isWanted({ name }: CycleKind, found: readonly Cycle[]): boolean {
  return saysMore(name, found) || (name.endsWith('-realtime') && !found.some(isShort));
}

function shortened(
  graph: LocalGraph,
  kind: CycleKind,
  cycle: LocalCycle,
  versions: VersionOrder | undefined,
): LocalCycle {
  const { nodes, relations } = cycle;
  if (nodes.length <= WITNESS_SIZE_MAX || relations.includes(REALTIME)) return cycle;
  const shorter = versions === undefined ? cycle : withShortcuts(graph, kind, cycle, versions);
  return kindOfCycle(shorter.relations) === kindOfCycle(relations) ? shorter : cycle;
}

function neighboursOf(
  graph: LocalGraph,
  kind: CycleKind,
  { nodes, relations }: LocalCycle,
  pulse: Pulse,
): Ring | undefined {
  const { realtime, members } = graph;
  if (!kind.ordered || realtime === undefined || realtime.immediate !== undefined) return undefined;
  if (members.length > NEIGHBOURS_SIZE_MAX) return undefined;
  const { cycle, stop } = shortest(new CycleSearches(withImmediateTime(graph)), kind, pulse);
  if (stop !== undefined || cycle === undefined || cycle.nodes.length <= nodes.length)
    return undefined;
  return kindOfCycle(cycle.relations) === kindOfCycle(relations)
    ? rotated(graph, cycle)
    : undefined;
}

/** Whether a kind would rule out a model that the cycles found so far leave standing. */
function saysMore(kind: string, found: readonly Cycle[]): boolean {
  const { rest } = boundary(found.map((cycle) => cycle.kind));
  return boundary([kind]).not.some((model) => rest.includes(model));
}

/** What a cycle of these edges is called; see cycle-kinds.ts. */
export function kindOfCycle(relations: readonly number[]): string {
  const suffix = relations.includes(REALTIME)
    ? '-realtime'
    : relations.includes(PROCESS)
      ? '-process'
      : '';
  const antiDependencies = relations.filter((relation) => relation === RW).length;
  if (antiDependencies === 0) return (relations.includes(WR) ? 'G1c' : 'G0') + suffix;
  if (antiDependencies === 1) return `G-single-item${suffix}`;
  const adjacent = relations.some(
    (relation, i) => relation === RW && relations[(i + 1) % relations.length] === RW,
  );
  return (adjacent ? 'G2-item' : 'G-nonadjacent-item') + suffix;
}

/** In terms of transactions, and beginning with the earliest, so that equal cycles look equal. */
function rotated(graph: LocalGraph, cycle: LocalCycle): Ring {
  const { nodes, relations } = cycle;
  // A cycle may be as long as the history: too many arguments for Math.min.
  const first = nodes.indexOf(nodes.reduce((a, b) => Math.min(a, b)));
  const at = (i: number) => (first + i) % nodes.length;
  return {
    txns: nodes.map((_, i) => graph.members[nodes[at(i)]!]!),
    relations: relations.map((_, i) => relations[at(i)]!),
    spans: relations.map((_, i) => cycle.spans?.[at(i)]),
  };
}
