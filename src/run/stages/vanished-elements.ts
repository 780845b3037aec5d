// Distinguishes a set's lost elements from its stale reads, before the final reads can decide.

import { canonicalJson, type Json } from '../../base/json.ts';
import type { History, Op } from '../../history/types.ts';

interface Call {
  readonly invoked: number;
  readonly result: Op;
}

/**
 * Whether the latest read on every serving node lacks an acknowledged element. One of these reads
 * must contain a newer element, because a gateway may send all of them to a replica that lags.
 */
export function hasVanishedElement(history: History): boolean {
  const calls = callsOf(history);
  const lastReads = new Map(
    calls.flatMap(({ result }) => (result.f === 'read' ? [[result.node, result] as const] : [])),
  );
  const nodes = [...lastReads.values()].filter(({ type }) => type === 'ok').map(({ node }) => node);
  const succeeded = calls.filter(({ result }) => result.type === 'ok');
  return [...new Set(succeeded.map(({ result }) => result.key))].some((key) =>
    hasVanishedFrom(
      succeeded.filter(({ result }) => result.key === key),
      nodes,
    ),
  );
}

function hasVanishedFrom(calls: readonly Call[], nodes: readonly Op['node'][]): boolean {
  const reads = nodes.flatMap(
    (node) => calls.findLast(({ result }) => result.f === 'read' && result.node === node) ?? [],
  );
  if (reads.length < nodes.length) return false;
  const textOf = (value: Json | undefined): string => canonicalJson(value ?? null);
  const returned = new Set(
    reads.flatMap(({ result: { value } }) => (Array.isArray(value) ? value.map(textOf) : [])),
  );
  const adds = calls.filter(({ result }) => result.f === 'add');
  const isReturned = ({ result }: Call): boolean => returned.has(textOf(result.value));
  const newest = adds.findLast(isReturned)?.invoked ?? 0;
  const due = Math.min(newest, ...reads.map(({ invoked }) => invoked));
  return adds.some((add) => add.result.index < due && !isReturned(add));
}

function callsOf(history: History): readonly Call[] {
  const invoked = new Map<Op['process'], number>();
  const calls: Call[] = [];
  for (const op of history) {
    if (op.type === 'invoke') invoked.set(op.process, op.index);
    else calls.push({ invoked: invoked.get(op.process) ?? op.index, result: op });
  }
  return calls;
}
