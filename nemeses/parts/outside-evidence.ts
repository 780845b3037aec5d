// Evidence that pods were cut off from the API server, and from whatever else is not a node.

import { objectIn } from '../../src/base/json.ts';
import { abilityOf } from '../../src/faults/vocabulary/ability-of.ts';
import type { EvidenceCollector } from '../../src/faults/vocabulary/evidence.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Evidence } from '../../src/runtime/faults.ts';
import type { Cluster } from '../../src/runtime/types.ts';

interface Probed {
  /** Whether the latest probe was dropped. */
  readonly holds: boolean;
  readonly dropped: number;
}

/**
 * Each node must drop a probe to the API server. The last probe counts, because a node may have no
 * pod at the end. One that never had a pod is left out.
 */
export class OutsideEvidence implements EvidenceCollector {
  readonly #cluster: Cluster;
  readonly #mechanism: string;
  readonly #nodes: readonly NodeId[];
  readonly #probed = new Map<NodeId, Probed>();
  readonly #start = new Map<NodeId, number>();

  constructor(cluster: Cluster, mechanism: string, nodes: readonly NodeId[]) {
    this.#cluster = cluster;
    this.#mechanism = mechanism;
    this.#nodes = nodes;
  }

  async before(): Promise<void> {
    // Each probe reads the counter before it is sent.
  }

  async during(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => this.#probe(node)));
  }

  async #probe(node: NodeId): Promise<void> {
    const counts = await abilityOf(this.#cluster, 'orchestrator').probeCut(node);
    if (counts === null) return;
    const { before, after } = counts;
    // A replacement pod counts from zero.
    const start = Math.min(before, this.#start.get(node) ?? before);
    this.#start.set(node, start);
    this.#probed.set(node, { holds: after > before, dropped: after - start });
  }

  async conclude(): Promise<Evidence> {
    await this.during();
    const words = this.#nodes.map((node) => {
      const { holds, dropped } = this.#probed.get(node) ?? {};
      if (holds === undefined) return `${node} had no pod`;
      return holds
        ? `${node} could not reach the API server (${dropped} dropped)`
        : `${node} still reached the API server`;
    });
    return {
      effective: this.#probed.size > 0 && [...this.#probed.values()].every(({ holds }) => holds),
      ...(this.#probed.size === 0 && { missed: true }),
      summary: words.join(', '),
      mechanism: this.#mechanism,
      measurements: Object.fromEntries(
        [...this.#probed].map(([node, { dropped }]) => [`${node}→outside`, dropped]),
      ),
    };
  }
}

/** Both must take effect, unless the second had nothing to act on. The result has the mechanism of the first. */
export function bothEvidence(
  first: EvidenceCollector,
  second: EvidenceCollector,
): EvidenceCollector {
  return {
    before: async () => void (await Promise.all([first.before(), second.before()])),
    during: async () => void (await Promise.all([first.during(), second.during()])),
    async conclude() {
      const [one, other] = await Promise.all([first.conclude(), second.conclude()]);
      return {
        ...one,
        effective: one.effective && (other.effective || other.missed === true),
        summary: `${one.summary}; ${other.summary}`,
        measurements: { ...objectIn(one.measurements), ...objectIn(other.measurements) },
      };
    },
  };
}
