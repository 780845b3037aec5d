// A node takes part in two groups: that of its zone, which agrees fast on what is its own, and that
// of all nodes, which outlives the loss of a zone.

import { MaelstromError } from '../../src/node/errors.ts';
import type { CreateProgram, Message, NodeEnv, NodeProgram } from '../../src/node/types.ts';
import type { ReplicaState } from '../raft/replica/replica.ts';
import { Replies } from '../wire/replies.ts';
import { Group } from './group.ts';
import { GLOBAL, type Places, placesOf } from './zones.ts';

class RegionalKv implements NodeProgram {
  readonly #replies: Replies;
  readonly #places: Places;
  readonly #groups: ReadonlyMap<string, Group>;

  constructor(env: NodeEnv) {
    this.#replies = new Replies(env);
    this.#places = placesOf(env.options, [env.id, ...env.peers]);
    const own = Object.entries(this.#places).filter(([, members]) => members.includes(env.id));
    this.#groups = new Map(own.map(([name, members]) => [name, new Group(env, name, members)]));
  }

  start(): void {
    for (const group of this.#groups.values()) group.start();
  }

  receive(message: Message): void {
    const { type, group = GLOBAL } = message.body;
    const found = this.#groups.get(String(group));
    if (type === 'places') {
      this.#replies.reply(message, { type: 'places_ok', places: { ...this.#places } });
    } else if (found !== undefined) found.server.receive(message);
    else {
      const text = `this node has no part in ${String(group)}`;
      this.#replies.error(message, MaelstromError.nodeNotFound, text);
    }
  }

  /** Invariants look at what all nodes have in common. */
  inspect(): ReplicaState | undefined {
    const state = this.#groups.get(GLOBAL)?.replica.inspect();
    return state && { ...state, group: GLOBAL };
  }
}

export const createRegionalKv: CreateProgram = (env) => new RegionalKv(env);
