// Finds a few transactions that show a cycle among the versions of a register. Real time and the
// order of a process are transitive, so a stale read needs only the write, one later write and the read.

import { groupBy } from '../group-by.ts';
import type { Adjacency } from './edge-list.ts';
import type { RegisterVersions, Shown } from './register-versions.ts';
import { OK, type TransactionTable } from './transactions.ts';

export interface VersionGraph {
  readonly table: TransactionTable;
  readonly versions: RegisterVersions;
  readonly shown: Shown;
  readonly edges: Adjacency;
  readonly usesRealTime: boolean;
  readonly usesProcesses: boolean;
}

export interface VersionCycle {
  readonly versions: readonly number[];
  readonly txns: readonly number[];
}

/** A transaction that found version `first` of the key, and left version `last`. */
interface Access {
  readonly txn: number;
  readonly first: number;
  readonly last: number;
}

/** A shortest cycle through the first version of a strongly connected component. */
export function shortVersionCycle(graph: VersionGraph, component: Int32Array): VersionCycle {
  const { table, versions, edges } = graph;
  const members = new Set(component);
  const accesses = accessesOf(graph, versions.key[component[0]!]!, members);
  const committed = accesses.filter(({ txn }) => table.outcome[txn] === OK);
  const leaving = groupBy(committed, ({ last }) => last);
  // Each access is taken from the end of these lists once, which keeps the search linear.
  const inProcess = groupBy(graph.usesProcesses ? committed : [], ({ txn }) => table.process[txn]!);
  const inTime = graph.usesRealTime
    ? accesses.toSorted((a, b) => table.invoked[a.txn]! - table.invoked[b.txn]!)
    : [];
  const origin = component[0]!;
  const reachedBy = new Map<number, { readonly from: number; readonly txns: readonly number[] }>();
  const reach = (version: number, from: number, txns: readonly number[]): void => {
    if (version === from || reachedBy.has(version) || !members.has(version)) return;
    reachedBy.set(version, { from, txns });
  };
  const reachLater = (before: Access, list: Access[], isLater: (txn: number) => boolean): void => {
    const first = list.findLastIndex(({ txn }) => !isLater(txn)) + 1;
    for (const after of list.splice(first))
      reach(after.first, before.last, [before.txn, after.txn]);
  };
  const expand = (from: number, byTime: Access[], byProcess: Map<number, Access[]>): void => {
    for (const before of leaving.get(from) ?? []) {
      reachLater(before, byTime, (txn) => table.invoked[txn]! > table.completed[before.txn]!);
      reachLater(
        before,
        byProcess.get(table.process[before.txn]!) ?? [],
        (txn) => txn > before.txn,
      );
    }
    // The writers show the remaining edges.
    for (let i = edges.start[from]!; i < edges.start[from + 1]!; i += 1)
      reach(edges.to[i]!, from, []);
  };
  // Copies, because the accesses to the origin are still needed to close the cycle.
  expand(origin, [...inTime], new Map([...inProcess].map(([id, list]) => [id, [...list]])));
  for (const version of reachedBy.keys()) {
    if (reachedBy.has(origin)) break;
    expand(version, inTime, inProcess);
  }
  const cycle = [reachedBy.get(origin)!];
  while (cycle.at(-1)!.from !== origin) cycle.push(reachedBy.get(cycle.at(-1)!.from)!);
  return {
    versions: cycle.map(({ from }) => from).reverse(),
    txns: cycle.flatMap(({ from, txns }) => {
      const write = versions.writer[from]!;
      return write < 0 ? txns : [...txns, table.mops.txn[write]!];
    }),
  };
}

function accessesOf({ shown }: VersionGraph, key: number, members: ReadonlySet<number>): Access[] {
  const accesses: Access[] = [];
  const keys = shown.key.subarray(0, shown.start.at(-1));
  let txn = 0;
  for (let row = keys.indexOf(key); row >= 0; row = keys.indexOf(key, row + 1)) {
    while (shown.start[txn + 1]! <= row) txn += 1;
    const access = { txn, first: shown.first[row]!, last: shown.last[row]! };
    if (members.has(access.first) || members.has(access.last)) accesses.push(access);
  }
  return accesses;
}
