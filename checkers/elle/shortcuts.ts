// Shortens a long cycle. The graph links only consecutive versions of a key and consecutive
// transactions of a process, but both orders are transitive, so one edge can skip any number of them.

import type { CycleKind } from './cycle-kinds.ts';
import { PROCESS, RW, WW } from './edge-list.ts';
import type { LocalGraph } from './local-graph.ts';
import { READ, WRITE } from './micro-ops.ts';
import type { LocalCycle, VersionSpan } from './try-cycle.ts';

/** The known order of the versions of all keys. */
export interface VersionOrder {
  /** Versions are numbers below this one. */
  readonly count: number;
  /** The versions that a transaction read (READ) or wrote (WRITE). */
  versionsOf(txn: number, access: number): readonly number[];
  successors(version: number): Iterable<number>;
  /** A transaction, or -1. */
  writerOf(version: number): number;
}

interface Step {
  readonly from: number;
  readonly relation: number;
  readonly span: VersionSpan | undefined;
}

/** Each anti-dependency costs one search of the component. */
const SEARCHES_MAX = 4;

/**
 * Keeps the sources of the cycle's anti-dependencies, and connects them by shortest paths. The cycle
 * must have no real-time edge. Its kind may change.
 */
export function withShortcuts(
  graph: LocalGraph,
  kind: CycleKind,
  cycle: LocalCycle,
  versions: VersionOrder,
): LocalCycle {
  const { nodes, relations } = cycle;
  const sources = nodes.filter((_, i) => relations[i] === kind.starts);
  const kept = kind.starts === RW ? sources : sources.slice(0, 1);
  if (kept.length > SEARCHES_MAX) return cycle;
  const steps = kept.flatMap((from, i) =>
    shortestPath(graph, kind, versions, from, kept[(i + 1) % kept.length]!),
  );
  const shorter = steps.map(({ from }) => from);
  if (shorter.length >= nodes.length || new Set(shorter).size < shorter.length) return cycle;
  return {
    nodes: shorter,
    relations: steps.map(({ relation }) => relation),
    spans: steps.map(({ span }) => span),
  };
}

/** Breadth-first. The first edge has the relation `kind.starts`; no other is an anti-dependency. */
function shortestPath(
  graph: LocalGraph,
  kind: CycleKind,
  versions: VersionOrder,
  origin: number,
  goal: number,
): Step[] {
  const { start, to, relation: relationOf, members } = graph;
  const reachedBy = new Array<Step | undefined>(members.length);
  const reached: number[] = [];
  const isPassed = new Uint8Array(versions.count);
  const passedInProcess = new Set<number>();
  const localOf = new Int32Array(members.at(-1)! + 1).fill(-1);
  for (let node = 0; node < members.length; node += 1) localOf[members[node]!] = node;
  const reach = (node: number, from: number, relation: number, span?: VersionSpan): void => {
    if (node === from || reachedBy[node] !== undefined || (node === origin && node !== goal))
      return;
    reachedBy[node] = { from, relation, span };
    reached.push(node);
  };
  const skipVersions = (from: number, relation: number): void => {
    for (const earlier of versions.versionsOf(members[from]!, relation === RW ? READ : WRITE)) {
      if (isPassed[earlier] === 1) continue;
      const open = [earlier];
      for (const version of open) {
        for (const later of versions.successors(version)) {
          const writer = isPassed[later] === 1 ? -1 : (localOf[versions.writerOf(later)] ?? -1);
          if (writer < 0 || writer === from) continue;
          isPassed[later] = 1;
          open.push(later);
          reach(writer, from, relation, [earlier, later]);
        }
      }
    }
  };
  const skipInProcess = (from: number): void => {
    for (let node = from; !passedInProcess.has(node);) {
      passedInProcess.add(node);
      const last = start[node + 1]! - 1;
      if (last < start[node]! || relationOf[last] !== PROCESS) return;
      node = to[last]!;
      reach(node, from, PROCESS);
    }
  };
  const expand = (from: number, walks: number): void => {
    for (let edge = start[from]!; edge < start[from + 1]!; edge += 1) {
      if ((relationOf[edge]! & walks) !== 0) reach(to[edge]!, from, relationOf[edge]!);
    }
    if ((walks & (RW | WW)) !== 0) skipVersions(from, walks & (RW | WW));
    if ((walks & PROCESS) !== 0) skipInProcess(from);
  };
  expand(origin, kind.starts);
  for (const node of reached) {
    if (reachedBy[goal] !== undefined) break;
    expand(node, (kind.walks & ~RW) | (kind.ordered ? PROCESS : 0));
  }
  const path = [reachedBy[goal]!];
  while (path.at(-1)!.from !== origin) path.push(reachedBy[path.at(-1)!.from]!);
  return path.reverse();
}
