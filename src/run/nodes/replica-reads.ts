// Keeps track of the final reads on each node of a cluster: which are still due, and on which the
// nodes disagree. The reads enter the history, so the workload's checkers apply its guarantee to them.

import { createHash } from 'node:crypto';
import { canonicalJson, type Json } from '../../base/json.ts';
import type { OpTemplate } from '../../generator/template.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';

/** A long run has too many keys to keep their values. */
interface Value {
  readonly digest: string;
  readonly size: number;
}

export interface FinalRead {
  readonly request: OpTemplate;
  /** The latest result of each node; null if it refused, as a healthy follower does. */
  readonly results: Map<NodeId, Value | null>;
}

/** How a node has answered so far. */
export interface Replica {
  served: number;
  /** Whether its client got a result from another node. */
  isRouted: boolean;
  /** Why it did not serve a read itself, although it is healthy. */
  refusal: string | null;
  error: Op | null;
}

export class ReplicaReads {
  readonly replicas: ReadonlyMap<NodeId, Replica>;
  /** The number of first results, which grows for as long as the reads make progress. */
  results = 0;
  readonly #isHealthyError: (node: NodeId, error: Op) => boolean;
  readonly #reads: readonly FinalRead[];

  constructor(
    requests: readonly OpTemplate[],
    nodes: readonly NodeId[],
    isHealthyError: (node: NodeId, error: Op) => boolean,
  ) {
    this.#reads = requests.map((request) => ({ request, results: new Map() }));
    this.replicas = new Map(
      nodes.map((node) => [node, { served: 0, isRouted: false, refusal: null, error: null }]),
    );
    this.#isHealthyError = isHealthyError;
  }

  /** Returns whether the node answered as a healthy one does. */
  note(node: NodeId, { results }: FinalRead, completion: Op): boolean {
    const replica = this.replicas.get(node) as Replica;
    const isOk = completion.type === 'ok';
    if (!isOk && !this.#isHealthyError(node, completion)) {
      replica.error = completion;
      return false;
    }
    if (!results.has(node)) this.results++;
    // A refusal does not take back an earlier value, which the checkers have seen.
    results.set(node, isOk ? summarize(completion.value ?? null) : (results.get(node) ?? null));
    replica.isRouted ||= isOk && completion.node !== node;
    if (isOk && completion.node === node) replica.served++;
    else replica.refusal = completion.error?.text ?? `its client reads from ${completion.node}`;
    return true;
  }

  get disputed(): readonly FinalRead[] {
    return this.#reads.filter(isDisputed);
  }

  unanswered(node: NodeId): readonly FinalRead[] {
    return this.#reads.filter(({ results }) => !results.has(node));
  }

  /** The last error of a node that has not answered all reads. */
  errorOf(node: NodeId): Op | null {
    return this.unanswered(node).length > 0 ? (this.replicas.get(node)?.error ?? null) : null;
  }

  servedBy(node: NodeId): readonly FinalRead[] {
    if (this.replicas.get(node)?.served === 0) return [];
    return this.#reads.filter(({ results }) => results.get(node));
  }

  due(node: NodeId): readonly FinalRead[] {
    return this.#reads.filter((read) => !read.results.has(node) || isDisputed(read));
  }
}

function isDisputed({ results }: FinalRead): boolean {
  return new Set([...results.values()].flatMap((value) => value?.digest ?? [])).size > 1;
}

/** The nodes that returned a value: the one with the fewest elements first, and else the outlier. */
export function fromMostBehind({ results }: FinalRead): readonly NodeId[] {
  const values = [...results].flatMap(([node, value]) => (value ? { node, ...value } : []));
  const votes = ({ digest }: Value): number => values.filter((v) => v.digest === digest).length;
  return values.toSorted((a, b) => a.size - b.size || votes(a) - votes(b)).map(({ node }) => node);
}

function summarize(value: Json): Value {
  const digest = createHash('sha1').update(unordered(value)).digest('base64');
  return { digest, size: sizeOf(value) };
}

/** Sets have no order, and an empty one may be null. The checkers of lists compare the order. */
export function unordered(value: Json): string {
  if (value === null) return '[]';
  return Array.isArray(value) ? `[${value.map(unordered).sort()}]` : canonicalJson(value);
}

function sizeOf(value: Json): number {
  if (!Array.isArray(value)) return value === null ? 0 : 1;
  return value.reduce((sum: number, each: Json) => sum + sizeOf(each), 0);
}
