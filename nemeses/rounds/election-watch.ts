// Detects a new leader before its first messages arrive. A node that changes its role sends a type
// of message that it has not sent lately, so each such message prompts a status request.

import type { ScriptContext, ScriptEvent } from '../../src/faults/vocabulary/script.ts';
import type { NodeId } from '../../src/node/types.ts';

/** A type counts as new after this long. Messages may have no types, so all nodes are polled too. */
const POLL_MS = 200;

export class ElectionWatch {
  /** How long the latest status requests took. */
  latencyMs = 0;
  /** Whether a write that began during this election has succeeded. */
  isServing = false;
  readonly #context: ScriptContext;
  readonly #lastSentMs = new Map<string, number>();
  readonly #suspects = new Set<NodeId>();
  /** A deposed leader may still claim to lead, so only a changed claim counts. */
  readonly #claims = new Map<NodeId, string | null>();
  #startMs = 0;

  constructor(context: ScriptContext) {
    this.#context = context;
    context.listen((event) => this.#note(event));
  }

  begin(): void {
    this.#startMs = this.#context.nowMs();
    this.isServing = false;
    this.#lastSentMs.clear();
  }

  /** The new leader among these nodes. Null at the limit, or if they serve without one. */
  async next(nodes: readonly NodeId[], limitMs: number): Promise<NodeId | null> {
    const context = this.#context;
    const endMs = context.nowMs() + limitMs;
    const isSuspect = (node: NodeId): boolean => this.#suspects.has(node);
    const hasNews = (): boolean => this.isServing || nodes.some(isSuspect);
    while (context.nowMs() < endMs && !this.isServing) {
      if (!hasNews()) await context.waitFor(hasNews, Math.min(POLL_MS, endMs - context.nowMs()));
      const suspects = this.isServing ? [] : nodes.filter(isSuspect);
      const leader = await this.poll(suspects.length > 0 ? suspects : nodes);
      if (leader !== null) return leader;
    }
    return null;
  }

  /** The first of these nodes that has a new claim. */
  async poll(nodes: readonly NodeId[]): Promise<NodeId | null> {
    const context = this.#context;
    const startMs = context.nowMs();
    const elected = await Promise.all(
      nodes.map(async (node) => {
        this.#suspects.delete(node);
        const claim = await context.claimOf(node);
        const isNew = claim !== null && claim !== this.#claims.get(node);
        this.#claims.set(node, claim);
        return isNew ? [node] : [];
      }),
    );
    this.latencyMs = context.nowMs() - startMs;
    return elected.flat()[0] ?? null;
  }

  #note(event: ScriptEvent): void {
    if (event.event === 'write') {
      this.isServing ||= event.invokedMs > this.#startMs;
      return;
    }
    if (!this.#context.cluster.nodes.includes(event.to)) return;
    const key = `${event.from} ${event.type}`;
    const nowMs = this.#context.nowMs();
    const lastMs = this.#lastSentMs.get(key);
    if (lastMs === undefined || nowMs - lastMs > POLL_MS) this.#suspects.add(event.from);
    this.#lastSentMs.set(key, nowMs);
  }
}
