// What nodes count and measure, over time (`metrics.jsonl`): their own metrics, and the figures in
// their statuses. They are read when nodes are asked for their status anyway, once a second at
// most.

import type { JsonObject } from '../../base/json.ts';
import type { MetricValues, NodeId } from '../../node/types.ts';
import type { Cluster } from '../../runtime/types.ts';
import { claimsToLead } from '../../system/roles.ts';
import type { NodeStatus } from '../../system/system.ts';

const INTERVAL_NS = 1e9;

/** One line of `metrics.jsonl`. */
export type MetricLine = {
  /** Nanoseconds since the start of the run, as in the history. */
  readonly time: number;
  readonly node: NodeId;
  readonly values: { readonly [name: string]: number };
};

export class MetricLog {
  readonly #cluster: Cluster;
  readonly #ask: (node: NodeId) => Promise<MetricValues | null>;
  readonly #store: (line: MetricLine) => void;
  /** Nodes that have not answered yet; a second question would only make them slower. */
  readonly #asked = new Set<NodeId>();
  #next = 0;
  #isOpen = true;

  /** `ask` has a node tell what it serves by itself. */
  constructor(
    cluster: Cluster,
    ask: (node: NodeId) => Promise<MetricValues | null>,
    store: (line: MetricLine) => void,
  ) {
    this.#cluster = cluster;
    this.#ask = ask;
    this.#store = store;
  }

  polled(statuses: ReadonlyMap<NodeId, NodeStatus | null>): void {
    const time = this.#cluster.clock.now();
    if (time < this.#next) return;
    this.#next = time + INTERVAL_NS;
    for (const [node, status] of statuses) {
      if (this.#asked.has(node)) continue;
      const isUp = status !== null;
      const about = { up: Number(isUp), leads: Number(isUp && claimsToLead(status, node)) };
      if (isUp) void this.#take(node, time, { ...numbersIn(status.details), ...about });
      else this.#store({ time, node, values: about });
    }
  }

  async #take(node: NodeId, time: number, told: MetricLine['values']): Promise<void> {
    this.#asked.add(node);
    const asked = [this.#cluster.observation?.metrics?.(node), this.#ask(node)];
    const own = await Promise.all(asked.map((one) => one?.catch(() => null)));
    this.#asked.delete(node);
    if (!this.#isOpen) return;
    this.#store({ time, node, values: Object.assign({}, told, ...own) });
  }

  /** Answers that still come are left out. */
  close(): void {
    this.#isOpen = false;
  }
}

const numbersIn = (details: JsonObject): MetricLine['values'] =>
  Object.fromEntries(
    Object.entries(details).filter((entry): entry is [string, number] => Number.isFinite(entry[1])),
  );
