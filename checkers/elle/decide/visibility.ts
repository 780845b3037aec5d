// Models that ask what a transaction must have seen: whatever is visible to it, it may not have
// missed. They differ in what makes another transaction visible.
//
//   T1 writes x = 1 and y = 1, T2 reads x = 1 and y = null: T1 is visible to T2 because of x, so
//   that T2 has missed the write of y (no read-atomic)

import type { Pulse } from '../limit.ts';
import { type Arrangement, NEXT, SAW, TIME } from './arrangement.ts';
import type { Violation } from './choices.ts';
import type { Graph } from './graph.ts';
import { Reasons } from './reasons.ts';

export interface Visibility {
  /** Edges by which one transaction is visible to the next. */
  readonly by: number;
  /** Whether what is visible to a visible one is visible too. */
  readonly isTransitive: boolean;
  /** Whether only what earlier reads of the transaction saw counts for each read. */
  readonly isGradual: boolean;
  /** Whether all earlier writers of what the transaction writes are visible. */
  readonly seesOverwritten: boolean;
}

const base = { isTransitive: false, isGradual: false, seesOverwritten: false };

export const readAtomic: Visibility = { ...base, by: SAW };
export const updateAtomic: Visibility = { ...base, by: SAW, seesOverwritten: true };
export const causal: Visibility = { ...base, by: SAW | TIME, isTransitive: true };
export const parallelSnapshotIsolation: Visibility = { ...causal, by: SAW | NEXT | TIME };
export const monotonicAtomicView: Visibility = { ...base, by: SAW, isGradual: true };
export const monotonicView: Visibility = {
  ...parallelSnapshotIsolation,
  isGradual: true,
};

/** What the transactions of a component missed although it was visible to them. */
export function missedVisible(
  arrangement: Arrangement,
  graph: Graph,
  members: Int32Array,
  rule: Visibility,
  pulse: Pulse,
): readonly Violation[] {
  const search = new Search(arrangement, graph, members, rule);
  for (const txn of members) {
    if (txn >= arrangement.problem.count) continue;
    pulse(search.judge(txn));
  }
  return search.found;
}

/** Who reads a key and then writes it writes the next version. */
export function missedUpdates(arrangement: Arrangement): readonly Violation[] {
  const { problem, choices, place, sequence, keyEnd } = arrangement;
  const found: Violation[] = [];
  for (let read = 0; read < problem.readTxn.length; read += 1) {
    if (problem.isUpdated[read] === 0) continue;
    const [key, txn] = [problem.readKey[read]!, problem.readTxn[read]!];
    const next = arrangement.firstAfter(key, choices.writeOf(read));
    const later = next < keyEnd[key]! ? sequence[next]! : -1;
    if (later < 0 || problem.writeTxn[later] === txn) continue;
    if (place[problem.writeTxn[later]!]! > place[txn]!) continue;
    const reasons = new Reasons(arrangement);
    reasons.missed(read, later);
    reasons.follows(later, ownWrite(arrangement, txn, key));
    found.push(reasons.violation());
  }
  return found;
}

function ownWrite({ problem }: Arrangement, txn: number, key: number): number {
  let write = problem.writeStart[txn]!;
  while (problem.writeKey[write] !== key) write += 1;
  return write;
}

class Search {
  readonly found: Violation[] = [];
  readonly #arrangement: Arrangement;
  readonly #graph: Graph;
  readonly #rule: Visibility;
  /** Edges into each member of the component. */
  readonly #into = new Map<number, number[]>();
  /** By visible transaction: the edge that leads on from it, or the write that was overwritten. */
  #visible = new Map<number, Step>();
  #versionsPassed = 0;

  constructor(arrangement: Arrangement, graph: Graph, members: Int32Array, rule: Visibility) {
    this.#arrangement = arrangement;
    this.#graph = graph;
    this.#rule = rule;
    for (const node of members) this.#into.set(node, []);
    for (const node of members) {
      for (let edge = graph.start[node]!; edge < graph.start[node + 1]!; edge += 1) {
        if ((graph.kind[edge]! & rule.by) !== 0) this.#into.get(graph.to[edge]!)?.push(edge);
      }
    }
  }

  /** Returns the work that it took. */
  judge(txn: number): number {
    const { readStart } = this.#arrangement.problem;
    const { isGradual, seesOverwritten } = this.#rule;
    this.#visible = new Map();
    this.#versionsPassed = 0;
    if (!isGradual) this.#spread(this.#into.get(txn)!);
    if (seesOverwritten) this.#seeOverwritten(txn);
    for (let read = readStart[txn]!; read < readStart[txn + 1]!; read += 1) {
      if (isGradual) this.#spread(this.#into.get(txn)!.filter((edge) => this.#isPast(edge, read)));
      this.#judgeRead(txn, read);
    }
    return 1 + this.#visible.size + this.#versionsPassed;
  }

  /** Whether an edge into a transaction is there because of what it did before a read. */
  #isPast(edge: number, read: number): boolean {
    const { problem } = this.#arrangement;
    const why = this.#graph.why[edge]!;
    if (this.#graph.kind[edge] === SAW) return why < read;
    if (this.#graph.kind[edge] !== NEXT) return false;
    const own = ownWrite(this.#arrangement, problem.readTxn[read]!, problem.writeKey[why]!);
    return own - problem.writeStart[problem.readTxn[read]!]! < problem.writtenBefore[read]!;
  }

  #spread(edges: readonly number[]): void {
    const open = [...edges];
    for (let next = 0; next < open.length; next += 1) {
      const edge = open[next]!;
      const node = this.#graph.from[edge]!;
      if (this.#visible.has(node)) continue;
      this.#visible.set(node, { edge });
      if (this.#rule.isTransitive) open.push(...this.#into.get(node)!);
    }
  }

  #seeOverwritten(txn: number): void {
    const { problem, keyStart, rank, sequence } = this.#arrangement;
    for (let own = problem.writeStart[txn]!; own < problem.writeStart[txn + 1]!; own += 1) {
      for (let i = keyStart[problem.writeKey[own]!]!; i < rank[own]!; i += 1) {
        this.#versionsPassed += 1;
        const write = sequence[i]!;
        const writer = problem.writeTxn[write]!;
        if (this.#into.has(writer) && !this.#visible.has(writer)) {
          this.#visible.set(writer, { write, own });
        }
      }
    }
  }

  #judgeRead(txn: number, read: number): void {
    const { problem, choices, keyEnd, sequence } = this.#arrangement;
    const key = problem.readKey[read]!;
    const first = this.#arrangement.firstAfter(key, choices.writeOf(read));
    for (let i = first; i < keyEnd[key]!; i += 1) {
      this.#versionsPassed += 1;
      const later = problem.writeTxn[sequence[i]!]!;
      const step = later === txn ? undefined : this.#visible.get(later);
      if (step === undefined) continue;
      const reasons = new Reasons(this.#arrangement);
      reasons.missed(read, sequence[i]!);
      if ('own' in step) reasons.follows(step.write, step.own);
      else reasons.edges(this.#graph, this.#way(txn, later));
      this.found.push(reasons.violation());
      return;
    }
  }

  /** The edges by which one transaction is visible to another. */
  #way(txn: number, visible: number): number[] {
    const way: number[] = [];
    for (let node = visible; node !== txn; node = this.#graph.to[way.at(-1)!]!) {
      const step = this.#visible.get(node)!;
      if (!('edge' in step)) break;
      way.push(step.edge);
    }
    return way;
  }
}

type Step = { readonly edge: number } | { readonly write: number; readonly own: number };
