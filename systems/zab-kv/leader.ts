// The leader's side of Zab (Junqueira, Reed and Serafini 2011), in three phases:
//
//   discovery        a quorum promises to accept no earlier epoch, and shows what it has
//   synchronisation  a quorum takes over the leader's history, which is delivered then
//   broadcast        what the leader proposes is delivered once a quorum has it
//
// Who comes later is led through the same steps. The paper's leader begins with the latest history
// of its quorum. This one begins with its own, and counts only followers that have nothing later:
// that is why the latest history is elected, as in ZooKeeper.

import type { Json } from '../../src/base/json.ts';
import type { NodeEnv, NodeId } from '../../src/node/types.ts';
import { quorumOf } from './election.ts';
import { type History, isLater } from './history.ts';
import type { Role, ToFollower, ToLeader } from './messages.ts';

interface Follower {
  readonly promised: number;
  /** What it showed when it promised to accept this epoch; null before. */
  shown: Extract<ToLeader, { type: 'zab_ack_epoch' }> | null;
  /** It was sent the leader's history, and is sent all that is proposed from then on. */
  isSynchronising: boolean;
  /** How far it has the leader's history on disk; null until it has all that it was sent first. */
  acknowledged: number | null;
  /** How far it was told to deliver. */
  told: number;
}

export class Leader {
  readonly #env: NodeEnv;
  readonly #history: History;
  readonly #role: Role<ToFollower>;
  readonly #quorum: number;
  /** With the leader itself, which is the first to follow. */
  readonly #followers = new Map<NodeId, Follower>();
  #phase: 'discovery' | 'synchronisation' | 'broadcast' = 'discovery';
  /** Null until a quorum has said what it promised before. */
  epoch: number | null = null;
  /** How far all may deliver. */
  committed = 0;

  constructor(env: NodeEnv, history: History, role: Role<ToFollower>) {
    this.#env = env;
    this.#history = history;
    this.#role = role;
    this.#quorum = quorumOf(env);
  }

  get isEstablished(): boolean {
    return this.#phase === 'broadcast';
  }

  receive(from: NodeId, message: ToLeader): void {
    const follower = this.#followers.get(from);
    if (message.type === 'zab_follow') this.#join(from, message.promised);
    else if (follower === undefined) return;
    else if (message.type === 'zab_ack_epoch') {
      follower.shown = message;
      this.#synchronise();
    } else if (message.type === 'zab_ack') {
      follower.acknowledged = Math.max(message.place, follower.acknowledged ?? 0);
      this.#commit();
    } else if (this.isEstablished) this.#propose(message.request, message.command);
  }

  #propose(request: string, command: Json): void {
    const transaction = { epoch: this.epoch as number, request, command };
    const isLate = this.#env.bugs.has('late-subscription');
    for (const [node, { isSynchronising, acknowledged }] of this.#followers) {
      const isSubscribed = isLate ? acknowledged !== null : isSynchronising;
      if (isSubscribed) this.#role.send(node, { type: 'zab_propose', transaction });
    }
  }

  leave(node: NodeId): void {
    this.#followers.delete(node);
  }

  #join(node: NodeId, promised: number): void {
    const fresh = { promised, shown: null, isSynchronising: false, acknowledged: null, told: -1 };
    this.#followers.set(node, fresh);
    if (this.epoch !== null) {
      // It could never come back to this epoch, and may be needed.
      if (promised > this.epoch) this.#role.abandon(`${node} has promised epoch ${promised}`);
      else this.#role.send(node, { type: 'zab_new_epoch', epoch: this.epoch });
    } else if (this.#followers.size >= this.#quorum) {
      const epoch = 1 + Math.max(...[...this.#followers.values()].map((other) => other.promised));
      this.epoch = epoch;
      for (const other of this.#followers.keys()) {
        this.#role.send(other, { type: 'zab_new_epoch', epoch });
      }
    }
  }

  #synchronise(): void {
    const history = this.#history;
    if (this.#phase === 'discovery') {
      const fit = [...this.#followers].filter(
        ([, { shown }]) => shown !== null && !isLater(shown, history.standing, this.#env.bugs),
      );
      // The others are to have what this node has, so it must be bound itself.
      if (fit.length < this.#quorum || fit[0]?.[0] !== this.#env.id) return;
      this.#phase = 'synchronisation';
    }
    const epoch = this.epoch as number;
    for (const [node, follower] of this.#followers) {
      if (follower.isSynchronising || follower.shown === null) continue;
      follower.isSynchronising = true;
      const difference = history.differenceTo(follower.shown.ends);
      this.#role.send(node, { type: 'zab_new_leader', epoch, ...difference });
    }
  }

  /** The first that a quorum has is the history that the epoch begins with. */
  #commit(): void {
    const places = [...this.#followers.values()].flatMap((other) => other.acknowledged ?? []);
    const place = places.sort((a, b) => b - a)[this.#quorum - 1];
    if (place === undefined) return;
    this.#phase = 'broadcast';
    this.committed = Math.max(this.committed, place);
    for (const [node, follower] of this.#followers) {
      if (follower.acknowledged === null || follower.told >= this.committed) continue;
      follower.told = this.committed;
      this.#role.send(node, { type: 'zab_commit', place: this.committed });
    }
  }
}
