// Nodes diverge if they serve two states of a list at once, and neither is a prefix of the other.

import { groupBy } from '../../group-by.ts';
import type { Assumption, Edit } from './edits.ts';
import { evidenceOf, keyOf, nameOf, valuesOf } from './evidence.ts';
import type { Fork, Lineage } from './lineage.ts';
import { type Append, elementsOf, type Observations, type Read } from './observations.ts';

/** A period in which a node may have followed a branch. */
export interface Split {
  readonly node: string | undefined;
  readonly from: number;
  readonly until: number;
}

export interface Divergence {
  readonly assumptions: readonly Assumption[];
  /** Elements of branches that are no loss: a node still has them, or they were not acknowledged. */
  readonly explained: ReadonlySet<Append>;
}

export function divergenceOf(seen: Observations, list: Lineage): Divergence {
  const { table } = seen;
  const assumptions: Assumption[] = [];
  const explained = new Set<Append>();
  for (const branch of groupBy([...list.forks.values()], ({ own }) => own).values()) {
    const fork = branch.find(({ coexists }) => coexists);
    if (fork === undefined) continue;
    const other = rivalRead(seen, list, fork);
    // Without nodes, one odd read is no evidence of a replica, and weak isolation also forks lists.
    const isSupported =
      fork.read.node !== undefined || (branch.length > 1 && !seen.hasTransactions);
    if (other === undefined || !isSupported) continue;
    const edits: Edit[] = branch.map(({ read }) => ({ kind: 'indeterminate', txn: read.txn }));
    for (const { read, coexists } of branch) {
      const isFinal = coexists && list.lastReads.includes(read);
      for (const append of elementsOf(read.state)) {
        if (list.isOnTrunk.has(append) || explained.has(append)) continue;
        if (append.isAcknowledged && !isFinal) continue;
        explained.add(append);
        edits.push({ kind: 'indeterminate', txn: append.txn });
      }
    }
    assumptions.push({
      hypotheses: ['diverged-nodes'],
      assumption:
        `nodes served diverging states of ${keyOf(table, other)}: ${nameOf(table, fork.read)} read ` +
        `${valuesOf(table, [fork.own])} at the position where ${nameOf(table, other)} read ` +
        valuesOf(table, [fork.rival]),
      ...evidenceOf(table, fork.read, other, fork.own, fork.rival),
      edits,
    });
  }
  return { assumptions, explained };
}

/** The first read of another node that contradicts the fork. */
function rivalRead(seen: Observations, list: Lineage, { read, rival }: Fork): Read | undefined {
  return readsWith(seen, list, rival).find(({ node }) => node === undefined || node !== read.node);
}

function readsWith(seen: Observations, list: Lineage, append: Append): Read[] {
  seen.spend(list.reads.length);
  const position = list.trunk.indexOf(append);
  return list.reads.filter((read) => read.state.length > position && !list.forks.has(read));
}

/** Each lasts from the first append that differs until the node serves the trunk again. */
export function splitsOf(seen: Observations, list: Lineage): Split[] {
  const forks = [...list.forks.values()].filter(({ coexists }) => coexists);
  const last = new Map(forks.map((fork) => [`${fork.own.mop} ${fork.read.node}`, fork]));
  return [...last.values()].map(({ read, own, rival }) => {
    const rejoined = readsWith(seen, list, rival).find(
      ({ node, invoked }) => node === read.node && invoked > read.invoked,
    );
    const from = Math.min(own.invoked, rival.invoked);
    return { node: read.node, from, until: rejoined?.invoked ?? Infinity };
  });
}
