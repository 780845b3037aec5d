// What the leader does as GFS's master (sections 4.3 to 4.5): it hears who is there, chooses who
// keeps a chunk, and has a chunk get other holders where some are gone or have lost it.

import type { Json } from '../../src/base/json.ts';
import type { Body, NodeEnv, NodeId } from '../../src/node/types.ts';
import type { ReplicatedLog } from '../replicated/log.ts';
import { inOrder } from '../wire/node-order.ts';
import type { Versions } from './chunk-server.ts';
import type { Lease, Metadata, MetadataCommand } from './metadata.ts';
import type { Settings } from './settings.ts';

export class Master {
  readonly #env: NodeEnv;
  readonly #log: ReplicatedLog;
  readonly #metadata: Metadata;
  readonly #settings: Settings;
  readonly #nodes: readonly NodeId[];
  /** When each node was heard of last; empty while another one leads. */
  readonly #heard = new Map<NodeId, number>();
  /** By chunk: who is ready for which planned lease. */
  readonly #ready = new Map<number, Map<NodeId, number>>();
  /** Chunks of which a change is on its way. */
  readonly #changing = new Set<number>();

  constructor(env: NodeEnv, log: ReplicatedLog, metadata: Metadata, settings: Settings) {
    this.#env = env;
    this.#log = log;
    this.#metadata = metadata;
    this.#settings = settings;
    this.#nodes = inOrder([env.id, ...env.peers]);
  }

  /** A node's sign of life, with what it has to say of its chunks. */
  hear(from: NodeId, { ready, damaged }: Body): void {
    if (!this.#leads()) return;
    this.#heard.set(from, this.#env.clock.monotonic());
    for (const [chunk, version] of ready as Versions) {
      const known = this.#ready.get(chunk) ?? new Map<NodeId, number>();
      this.#ready.set(chunk, known.set(from, version));
      const next = this.#metadata.chunks.get(chunk)?.next ?? null;
      if (next?.holders.every((node) => known.get(node) === next.version)) {
        this.#change({ f: 'begin', chunk, version: next.version });
      }
    }
    for (const [chunk, version] of damaged as Versions) {
      const { lease, next } = this.#metadata.chunks.get(chunk) ?? {};
      if (next === null && lease?.version === version) this.#plan(chunk, lease);
    }
  }

  /** Sees to chunks whose holders are gone, or too few. */
  look(): void {
    if (!this.#leads()) {
      this.#heard.clear();
      this.#ready.clear();
      return;
    }
    // Who has just begun to lead has heard of nobody yet.
    const now = this.#env.clock.monotonic();
    for (const node of this.#nodes) if (!this.#heard.has(node)) this.#heard.set(node, now);
    const live = this.#live();
    const wanted = Math.min(this.#settings.replicas, live.length);
    for (const [chunk, { lease, next }] of this.#metadata.chunks) {
      const latest = next ?? lease;
      const there = latest.holders.filter((node) => live.includes(node));
      if (there.length < latest.holders.length || there.length < wanted) this.#plan(chunk, latest);
    }
    for (const chunk of this.#ready.keys()) {
      if (!this.#metadata.chunks.get(chunk)?.next) this.#ready.delete(chunk);
    }
  }

  /** Who is to keep a chunk that these have kept; null where too few nodes are there. */
  choose(holders: readonly NodeId[] = []): readonly NodeId[] | null {
    const live = this.#live();
    const others = live.filter((node) => !holders.includes(node));
    const kept = holders.filter((node) => live.includes(node));
    const chosen = [...kept, ...this.#env.random.shuffle(others)].slice(0, this.#settings.replicas);
    return chosen.length < this.#settings.replicasMin ? null : chosen;
  }

  #live(): readonly NodeId[] {
    const { bugs, clock } = this.#env;
    if (bugs.has('no-re-replication')) return this.#nodes;
    const since = clock.monotonic() - this.#settings.silentMs;
    return this.#nodes.filter((node) => (this.#heard.get(node) ?? 0) >= since);
  }

  #plan(chunk: number, { version, holders }: Lease): void {
    const chosen = this.choose(holders);
    if (chosen !== null) this.#change({ f: 'plan', chunk, version, holders: chosen });
  }

  #change(command: Extract<MetadataCommand, { f: 'plan' | 'begin' }>): void {
    const { chunk } = command;
    if (this.#changing.has(chunk)) return;
    this.#changing.add(chunk);
    this.#log.propose(command as Json, () => this.#changing.delete(chunk));
  }

  #leads(): boolean {
    return this.#log.leader === this.#env.id;
  }
}
