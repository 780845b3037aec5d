// What a simulated run was like, as a set of small facts: a run that adds none to those known has
// shown nothing new. Nodes are told apart only where it matters, so that the same thing among other
// nodes is the same fact.

import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import type { FaultRecord } from '../../run/types.ts';
import type { ObserveNodes, Verb } from '../../runtime/node-events.ts';
import { NearMisses } from './near-misses.ts';

/**
 * A fact by its hash, and when it first held: nanoseconds since the start of the run, and for what
 * a node did, after how many messages.
 */
export type Fact = readonly [hash: number, time: number, messages?: number];

/** One thing that nodes do: `sends append`. */
interface Deed {
  /** Stands for it, and is the same in every run. */
  readonly hash: number;
  /** How often it was done. */
  count: number;
}

/** What a node did last: the last deed, and the one before. */
interface Recent {
  last: number;
  before: number;
}

/** It is told of every message, so it looks up little and makes nothing that it has already. */
export class FactCollector {
  readonly #facts = new Map<number, Fact>();
  readonly #nearMisses = new NearMisses((what, time) => this.#note(hashOf(what), time));
  readonly #deeds = new Map<Verb, Map<string, Deed>>();
  readonly #recent = new Map<NodeId, Recent>();
  /** What each node logged last, or that it is down. */
  readonly #said = new Map<NodeId, number>();

  /** In the order in which they came to hold. */
  get facts(): readonly Fact[] {
    return [...this.#facts.values()].sort(([, one], [, other]) => one - other);
  }

  readonly observe: ObserveNodes = (time, node, verb, what, messages) => {
    const deed = this.#deedOf(verb, what);
    const { hash } = deed;
    // What one node does one after the other: an order of messages, a crash between two of them.
    const recent = this.#recentOf(node);
    this.#note(mix(mix(mix(1, recent.before), recent.last), hash), time, messages);
    recent.before = recent.last;
    recent.last = hash;
    // How often: 1, 2, 4 … snapshots, elections, retries.
    const count = ++deed.count;
    if ((count & (count - 1)) === 0) this.#note(mix(mix(2, hash), count), time, messages);
    if (verb === 'logs' || verb === 'stops' || verb === 'boots' || verb === 'pauses') {
      this.#said.set(node, hash);
      this.#note(this.#situation(), time, messages);
    }
  };

  /** An event of the history. */
  op(op: Op): void {
    this.#nearMisses.op(op);
  }

  /** Once the run is over: which kind of fault struck whom, and how the system was then. */
  struck(faults: readonly Pick<FaultRecord, 'kind' | 'hit' | 'injectedAt'>[]): void {
    for (const { kind, hit, injectedAt } of faults) {
      if (hit === undefined) continue;
      const when = `${hit.phase} ${hit.moment ?? ''}`;
      for (const role of hit.roles) this.#note(hashOf(`${kind} ${role} ${when}`), injectedAt);
    }
  }

  /** What all nodes said last, whichever said what. */
  #situation(): number {
    return [...this.#said.values()].sort((a, b) => a - b).reduce(mix, 3);
  }

  #deedOf(verb: Verb, what: string): Deed {
    const known = this.#deeds.get(verb)?.get(what);
    if (known !== undefined) return known;
    const deed = { hash: hashOf(`${verb} ${what}`), count: 0 };
    const others = this.#deeds.get(verb) ?? new Map<string, Deed>();
    this.#deeds.set(verb, others.set(what, deed));
    return deed;
  }

  #recentOf(node: NodeId): Recent {
    const known = this.#recent.get(node);
    if (known !== undefined) return known;
    const recent = { last: 0, before: 0 };
    this.#recent.set(node, recent);
    return recent;
  }

  #note(fact: number, time: number, messages?: number): void {
    if (this.#facts.has(fact)) return;
    this.#facts.set(fact, messages === undefined ? [fact, time] : [fact, time, messages]);
  }
}

/** A name that means the same in every run. */
function hashOf(text: string): number {
  let hash = 0;
  for (let place = 0; place < text.length; place++) hash = mix(hash, text.charCodeAt(place));
  return hash;
}

/** Murmur3's step for one more number. */
function mix(hash: number, value: number): number {
  let k = Math.imul(value, 0xcc9e2d51);
  k = Math.imul((k << 15) | (k >>> 17), 0x1b873593);
  const h = hash ^ k;
  return (Math.imul((h << 13) | (h >>> 19), 5) + 0xe6546b64) | 0;
}
