// What each node of a cluster must show in a round of the recovery watch.

import type { NodeId } from '../../node/types.ts';
import type { NodeNeed } from '../recovery/service.ts';
import type { NodeBaseline } from './node-baseline.ts';

const ACCESSES = ['write', 'read'] as const;

export class NodeNeeds {
  readonly #baseline: NodeBaseline;
  readonly #nodes: () => readonly NodeId[];

  /** `nodes` returns the nodes that must answer at present. */
  constructor(baseline: NodeBaseline, nodes: () => readonly NodeId[]) {
    this.#baseline = baseline;
    this.#nodes = nodes;
  }

  get isFailing(): boolean {
    return this.#nodes().some((node) =>
      ACCESSES.some((access) => this.#baseline.isFailing(node, access)),
    );
  }

  /** Any answer will do, because the first fault only waits for the baseline. */
  atStart(): readonly NodeNeed[] {
    return this.#nodes().map((node) => ({
      node,
      name: `request to ${node}`,
      isAwaited: true,
      applies: () => true,
      matches: (invocation) => invocation.node === node,
      accepts: () => ACCESSES.some((access) => this.#baseline.hasAnswered(node, access)),
      isOutage: () => false,
    }));
  }

  /** The final reads go to each node anyway, so reads are awaited only after one has failed. */
  afterFault(): readonly NodeNeed[] {
    const baseline = this.#baseline;
    return this.#nodes().flatMap((node) =>
      ACCESSES.map(
        (access): NodeNeed => ({
          node,
          name: `${access} on ${node}`,
          isAwaited:
            baseline.isFailing(node, access) ||
            (access === 'write') === baseline.hasAnswered(node, 'write'),
          applies: () => this.#nodes().includes(node),
          matches: (op) => op.node === node && baseline.accessOf(op) === access,
          // A node that never worked is reported at the end, and must not stop the faults.
          accepts: (error) =>
            baseline.isHealthyError(node, error) || !baseline.answers[access].wereHealthy.has(node),
          isOutage: (error) => baseline.isOutage(node, error),
        }),
      ),
    );
  }
}
