// A graph whose edges remember what they rest on, and the short cycles in it.

import { components } from '../components.ts';
import type { Pulse } from '../limit.ts';
import { timeless } from '../order-graph.ts';

/** Edges out of node n are numbered start[n] up to start[n + 1]. */
export interface Graph {
  readonly nodeCount: number;
  readonly start: Int32Array;
  readonly from: Int32Array;
  readonly to: Int32Array;
  /** What sort of edge it is, and what it rests on; whoever made the graph knows. */
  readonly kind: Uint8Array;
  readonly why: Int32Array;
}

/** Takes edges in any order. */
export class GraphBuilder {
  readonly #nodeCount: number;
  readonly #from: Int32Array;
  readonly #to: Int32Array;
  readonly #kind: Uint8Array;
  readonly #why: Int32Array;
  #count = 0;

  /** `capacity` is the largest number of edges that will be added. */
  constructor(nodeCount: number, capacity: number) {
    this.#nodeCount = nodeCount;
    this.#from = new Int32Array(capacity);
    this.#to = new Int32Array(capacity);
    this.#kind = new Uint8Array(capacity);
    this.#why = new Int32Array(capacity);
  }

  /** An edge from a node to itself says nothing and is dropped. */
  add(from: number, to: number, kind: number, why: number): void {
    if (from === to) return;
    const edge = this.#count;
    this.#from[edge] = from;
    this.#to[edge] = to;
    this.#kind[edge] = kind;
    this.#why[edge] = why;
    this.#count = edge + 1;
  }

  build(): Graph {
    const start = new Int32Array(this.#nodeCount + 1);
    const count = this.#count;
    for (let edge = 0; edge < count; edge += 1) start[this.#from[edge]! + 1]! += 1;
    for (let node = 0; node < this.#nodeCount; node += 1) start[node + 1]! += start[node]!;
    const next = start.slice();
    const graph: Graph = {
      nodeCount: this.#nodeCount,
      start,
      from: new Int32Array(count),
      to: new Int32Array(count),
      kind: new Uint8Array(count),
      why: new Int32Array(count),
    };
    for (let edge = 0; edge < count; edge += 1) {
      const from = this.#from[edge]!;
      const place = next[from]!;
      next[from] = place + 1;
      graph.from[place] = from;
      graph.to[place] = this.#to[edge]!;
      graph.kind[place] = this.#kind[edge]!;
      graph.why[place] = this.#why[edge]!;
    }
    return graph;
  }
}

/** The strongly connected components of at least two nodes. */
export function cyclicParts(graph: Graph): readonly Int32Array[] {
  const { nodeCount, start, to, kind } = graph;
  return components(nodeCount, { start, to, relation: kind }, timeless(nodeCount));
}

/** How many cycles are taken from one component at a time. */
const CYCLES_MAX = 24;

/**
 * Short cycles, as numbers of edges: of each component the shortest through some of its nodes, each
 * cycle once. `pulse` may throw to stop.
 */
export function shortCycles(graph: Graph, pulse: Pulse): readonly (readonly number[])[] {
  pulse(graph.nodeCount + graph.to.length);
  const found: number[][] = [];
  const partOf = new Int32Array(graph.nodeCount).fill(-1);
  const parts = cyclicParts(graph);
  parts.forEach((members, part) => {
    for (const node of members) partOf[node] = part;
  });
  const search = new NearestWay(graph, partOf);
  const known = new Set<string>();
  for (const members of parts) {
    const step = Math.max(1, Math.floor(members.length / CYCLES_MAX));
    for (let i = 0; i < members.length; i += step) {
      pulse(members.length);
      const cycle = search.around(members[i]!);
      const name = [...cycle].sort((a, b) => a - b).join();
      if (known.has(name)) continue;
      known.add(name);
      found.push(cycle);
    }
  }
  return found;
}

/** Breadth-first search for the way from a node back to itself. */
class NearestWay {
  readonly #graph: Graph;
  readonly #partOf: Int32Array;
  readonly #reached: Int32Array;
  readonly #by: Int32Array;
  readonly #queue: Int32Array;

  constructor(graph: Graph, partOf: Int32Array) {
    this.#graph = graph;
    this.#partOf = partOf;
    this.#reached = new Int32Array(graph.nodeCount).fill(-1);
    this.#by = new Int32Array(graph.nodeCount);
    this.#queue = new Int32Array(graph.nodeCount);
  }

  around(origin: number): number[] {
    const { start, from, to } = this.#graph;
    const part = this.#partOf[origin]!;
    let [head, tail] = [0, 1];
    this.#queue[0] = origin;
    while (head < tail) {
      const node = this.#queue[head]!;
      head += 1;
      for (let edge = start[node]!; edge < start[node + 1]!; edge += 1) {
        const next = to[edge]!;
        if (next === origin) {
          const cycle = [edge];
          for (let at = node; at !== origin; at = from[cycle.at(-1)!]!) cycle.push(this.#by[at]!);
          return cycle.reverse();
        }
        if (this.#partOf[next] !== part || this.#reached[next] === origin) continue;
        this.#reached[next] = origin;
        this.#by[next] = edge;
        this.#queue[tail] = next;
        tail += 1;
      }
    }
    throw new Error('a node of a cyclic component is on no cycle');
  }
}
