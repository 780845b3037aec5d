// Each node's operations and final state, for the terminal and the HTML report.

import { clip, count } from '../../base/text.ts';
import type { NodeFinalReads, RunResults } from '../../results/run.ts';
import { claimsToLead } from '../../system/roles.ts';
import { findingsOf } from '../failure/account.ts';
import { accusedNode } from '../failure/anomaly-details.ts';

export const OUTCOMES = ['ok', 'fail', 'info'] as const;

export type OutcomeCounts = Readonly<Record<(typeof OUTCOMES)[number], number>>;

/** One fact about a node at the end of a run. */
export interface NodeFact {
  readonly text: string;
  readonly style: 'plain' | 'strong' | 'unknown' | 'invalid';
}

const ERROR_LENGTH_MAX = 100;

const FINAL_READS: Readonly<Record<NodeFinalReads['outcome'], NodeFact>> = {
  served: { text: 'served the final reads', style: 'plain' },
  behind: { text: 'did not catch up', style: 'unknown' },
  refused: { text: 'refused the final reads', style: 'plain' },
  failed: { text: 'failed the final reads', style: 'unknown' },
};

/** Over the whole run. Empty if operations have no node, or if the `stats` checker did not run. */
export function countsByNode({ checkers }: RunResults): ReadonlyMap<string, OutcomeCounts> {
  const { byNode = {} } = (checkers['stats']?.statistics ?? {}) as {
    readonly byNode?: Readonly<Record<string, OutcomeCounts>>;
  };
  return new Map(Object.entries(byNode));
}

/** The last role, the final reads, the crashes, and the violations that name the node. */
export function finalState(node: string, results: RunResults): readonly NodeFact[] {
  const facts: NodeFact[] = [];
  const status = results.nodes[node];
  if (status === null) facts.push({ text: 'no response', style: 'unknown' });
  else if (wasRemoved(node, results)) facts.push({ text: 'removed', style: 'plain' });
  else if (typeof status?.['role'] === 'string') {
    facts.push({ text: status['role'], style: claimsToLead(status, node) ? 'strong' : 'plain' });
  }
  const named = findingsOf(results).filter(({ anomaly }) => accusedNode(anomaly) === node);
  const kinds = [...new Set(named.map(({ anomaly }) => anomaly.kind))];
  const reads = results.finalReads?.[node];
  // A node that has served the other final reads may still have failed one.
  const isContradicted = reads?.outcome === 'served' && kinds.includes('read-not-served');
  if (reads !== undefined && !isContradicted) {
    const { text, style } = FINAL_READS[reads.outcome];
    const error = reads.error === undefined ? '' : ` (${clip(reads.error, ERROR_LENGTH_MAX)})`;
    facts.push({ text: text + error, style });
  }
  const crashes = (results.crashes ?? [])
    .filter((crash) => crash.node === node)
    .reduce((sum, { times }) => sum + times, 0);
  if (crashes > 0) facts.push({ text: count(crashes, 'crash', 'crashes'), style: 'unknown' });
  if (kinds.length > 0) facts.push({ text: `violation: ${kinds.join(', ')}`, style: 'invalid' });
  return facts;
}

/** The services include former members, but the last statuses do not. */
function wasRemoved(node: string, { nodes, services }: RunResults): boolean {
  if (node in nodes || Object.keys(nodes).length === 0) return false;
  return services?.all.some(({ name, isNode }) => isNode && name === node) ?? false;
}
