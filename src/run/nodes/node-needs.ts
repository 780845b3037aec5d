// What each node of a cluster must show in a round of the recovery watch.

import type { NodeId } from '../../node/types.ts';
import { runDefaults } from '../defaults.ts';
import type { NodeNeed } from '../recovery/service.ts';
import type { NodeBaseline } from './node-baseline.ts';
import { type Access, suggestsStart } from './refusals.ts';
import type { ShardRecovery } from './shard-recovery.ts';

type Rule = Pick<NodeNeed, 'isAwaited' | 'isOptional' | 'applies' | 'accepts'>;

const ACCESSES = ['write', 'read'] as const;

/** Healthy followers may return an unclear error in every run, so it gets only part of the wait. */
const UNCLEAR_SHARE = 1 / 3;

/** How long the first fault waits for a node that has not served. */
export interface JoinLimits {
  /** For an error that no healthy follower of this cluster returns. */
  readonly failingMs: number;
  /** For an error that may be normal, such as closed ports on all standbys. */
  readonly refusingMs: number;
}

export class NodeNeeds {
  readonly #baseline: NodeBaseline;
  readonly #nodes: () => readonly NodeId[];
  readonly #limits: JoinLimits;

  /** `nodes` returns the nodes that must answer at present. */
  constructor(baseline: NodeBaseline, nodes: () => readonly NodeId[], limits: JoinLimits) {
    this.#limits = limits;
    this.#baseline = baseline;
    this.#nodes = nodes;
  }

  get isFailing(): boolean {
    return this.#nodes().some((node) =>
      ACCESSES.some((access) => this.#baseline.isFailing(node, access)),
    );
  }

  get hasShards(): boolean {
    return this.#baseline.isSharded && this.#nodes().length > 0;
  }

  /** Null without shards. A short `recoverWithin` has too few writes to try a key on each node. */
  watchShards(from: number, limitMs: number): ShardRecovery | null {
    if (!this.hasShards) return null;
    return this.#baseline.watchShards(from, Math.max(limitMs, runDefaults.recoverWithinMs));
  }

  /** The first fault waits for the baseline, but a node that gets no request does not fail the run. */
  atStart(): readonly NodeNeed[] {
    const baseline = this.#baseline;
    return this.#each((node, access) => ({
      isAwaited: true,
      isOptional: true,
      applies: () => this.#nodes().some((each) => baseline.hasAnswered(each, access)),
      accepts: () => baseline.hasAnswered(node, access),
    }));
  }

  /** The nodes for which the first fault still waits, this long after the load began. */
  joining(waitedMs: number): readonly NodeId[] {
    return this.#nodes().filter((node) =>
      ACCESSES.some((access) => waitedMs < this.#joinLimitMs(node, access)),
    );
  }

  #joinLimitMs(node: NodeId, access: Access): number {
    const early = this.#baseline.earlyError(node, access);
    if (early === null) return 0;
    if (!early.mayBeHealthy) return this.#limits.failingMs;
    return this.#limits.refusingMs * (suggestsStart(early.error) ? 1 : UNCLEAR_SHARE);
  }

  /** The final reads go to each node anyway, so reads are awaited only after one has failed. */
  afterFault(): readonly NodeNeed[] {
    const baseline = this.#baseline;
    return this.#each((node, access) => ({
      isAwaited:
        baseline.isFailing(node, access) ||
        (access === 'write') === baseline.hasAnswered(node, 'write'),
      isOptional: false,
      applies: () => this.#nodes().includes(node),
      // A node that never worked is reported at the end, and must not stop the faults.
      accepts: (error) =>
        baseline.isHealthyError(node, error) || !baseline.answers[access].wereHealthy.has(node),
    }));
  }

  #each(ruleOf: (node: NodeId, access: Access) => Rule): readonly NodeNeed[] {
    const baseline = this.#baseline;
    return this.#nodes().flatMap((node) =>
      ACCESSES.map(
        (access): NodeNeed => ({
          node,
          name: `${access} on ${node}`,
          matches: (op) => op.node === node && baseline.accessOf(op) === access,
          isOutage: (error) => baseline.isOutage(node, error),
          ...ruleOf(node, access),
        }),
      ),
    );
  }
}
