// One replica: looks for a leader, then leads or follows until that is over. Zab itself is in
// leader.ts and follower.ts.

import type { Json, JsonObject } from '../../src/base/json.ts';
import type { Body, NodeEnv, NodeId } from '../../src/node/types.ts';
import type { ProposalDone, ReadDone, ReplicatedLog } from '../replicated/log.ts';
import type { StateMachine } from '../replicated/machine.ts';
import { Channels } from '../wire/channels.ts';
import { Deliveries } from './deliveries.ts';
import { Election, type Look, quorumOf } from './election.ts';
import { Follower } from './follower.ts';
import { History } from './history.ts';
import { Leader } from './leader.ts';
import type { Role, ToFollower, ToLeader } from './messages.ts';
import type { Settings } from './settings.ts';

/** How often a leader's patience it may take until its epoch is established. */
const ESTABLISH_FACTOR = 4;

/** Is not used until `start()` has returned. Invariants look at it, and change nothing. */
export class Replica implements ReplicatedLog {
  readonly prefix = 'zab_';
  readonly #env: NodeEnv;
  readonly machine: StateMachine;
  readonly #settings: Settings;
  readonly #channels: Channels;
  history!: History;
  deliveries!: Deliveries;
  /** Null while this node leads or follows. */
  #election: Election | null = null;
  /** A leader has one too. */
  #follower: Follower | null = null;
  leading: Leader | null = null;
  #leadsSince = 0;

  constructor(env: NodeEnv, machine: StateMachine, settings: Settings) {
    this.#env = env;
    this.machine = machine;
    this.#settings = settings;
    const receive = (from: NodeId, body: Body): void =>
      this.#step(from, body as ToLeader | ToFollower);
    this.#channels = new Channels(env, { ...this.#settings, idle: 'zab_ping', receive });
  }

  get leader(): NodeId | null {
    return this.#follower?.isActive === true ? this.#follower.leader : null;
  }

  get place(): number {
    return this.deliveries.place;
  }

  /** Throws where the disk holds damaged data. */
  start(): void {
    this.history = new History(this.#env);
    this.deliveries = new Deliveries(this.history, this.machine);
    this.#look('started');
    const { heartbeatMs } = this.#settings;
    this.#env.clock.setTimer(this.#env.random.float() * heartbeatMs, () => this.#tick());
  }

  receive(from: NodeId, message: Body): void {
    if (message.type === 'zab_look') this.#hear(from, message as unknown as Look);
    else if (message.type !== 'zab_lead') {
      this.#channels.take(from, message, this.leading !== null);
    } else if (this.#election !== null) this.#follow(from);
  }

  /** Any node takes requests, and its leader puts them in order. */
  propose(command: Json, done: ProposalDone): void {
    const { leader } = this;
    if (leader === null) {
      done({ kind: 'refused', reason: 'not-leader' });
      return;
    }
    const request = this.#channels.name();
    this.deliveries.expect(request, done);
    this.#send(leader, { type: 'zab_request', request, command });
  }

  read(done: ReadDone, seen: number): void {
    const { bugs } = this.#env;
    if (this.leader === null) done('unavailable');
    else if (this.#settings.reads === 'synced' && !bugs.has('sync-by-follower')) {
      // A sync (Hunt et al. 2010, section 4.4): who delivers a transaction that was proposed later
      // has all that was done before.
      this.propose(null, ({ kind }) => done(kind === 'applied' ? 'ready' : 'unavailable'));
    } else this.deliveries.whenAt(bugs.has('forget-seen') ? 0 : seen, done);
  }

  status(): JsonObject {
    const { accepted, last, snapshot } = this.history;
    const role = this.leading === null ? 'follower' : 'leader';
    return {
      role: this.leader === null ? 'looking' : role,
      leader: this.leader,
      epoch: accepted,
      last: last.place,
      delivered: this.place,
      snapshot: snapshot.place,
    };
  }

  #tick(): void {
    const { heartbeatMs, patienceMs } = this.#settings;
    this.#env.clock.setTimer(heartbeatMs, () => this.#tick());
    if (this.#election !== null) {
      this.#election.forget(patienceMs);
      this.#announce();
      this.#followChosen();
      return;
    }
    for (const node of this.#channels.tick()) this.leading?.leave(node);
    if (this.leading !== null) this.#keepLeading(this.leading);
    else if (this.#channels.size === 0) this.#look('the leader is silent');
  }

  #keepLeading({ isEstablished }: Leader): void {
    const { clock, peers } = this.#env;
    const { patienceMs } = this.#settings;
    const ledMs = clock.monotonic() - this.#leadsSince;
    const isAlone = this.#channels.size + 1 < quorumOf(this.#env);
    if (isAlone && ledMs > patienceMs) this.#look('no quorum follows');
    else if (!isEstablished && ledMs > ESTABLISH_FACTOR * patienceMs) this.#look('took too long');
    else {
      const others = peers.filter((peer) => !this.#channels.has(peer));
      for (const peer of others) this.#env.send(peer, { type: 'zab_lead' });
    }
  }

  /** Looks for a leader. */
  #look(why: string): void {
    this.#env.log('looking', { why });
    this.#follower = null;
    this.leading = null;
    this.#channels.close();
    this.#election = new Election(this.#env, this.history.standing);
    this.deliveries.giveUp();
    this.#announce();
  }

  #announce(): void {
    const look = this.#election?.look;
    for (const peer of this.#env.peers) this.#env.send(peer, { type: 'zab_look', ...look });
  }

  #hear(from: NodeId, look: Look): void {
    if (this.#election?.hear(from, look) === true) this.#announce();
    this.#followChosen();
  }

  #followChosen(): void {
    const chosen = this.#election?.chosen ?? null;
    if (chosen !== null) this.#follow(chosen);
  }

  /** Follows a node, or leads where that is this one. */
  #follow(node: NodeId): void {
    const env = this.#env;
    const history = this.history;
    env.log(node === env.id ? 'leading' : 'following', { leader: node });
    this.#election = null;
    // What was begun under one leader has no effect under the next.
    const isOver = (): boolean => this.#follower !== follower;
    const role: Role<ToLeader | ToFollower> = {
      send: (to, message) => isOver() || this.#send(to, message),
      abandon: (why) => isOver() || this.#look(why),
    };
    const follower = new Follower(env, history, node, {
      ...role,
      deliver: (place) => this.#deliver(place),
    });
    this.#follower = follower;
    if (node === env.id) {
      this.leading = new Leader(env, history, role);
      this.#leadsSince = env.clock.monotonic();
    } else this.#channels.open(node);
    this.#send(node, { type: 'zab_follow', promised: history.promised.epoch });
  }

  #deliver(place: number): void {
    this.deliveries.to(place);
    const fresh = this.place - this.history.snapshot.place;
    if (fresh < Math.max(this.#settings.snapshotEntries, this.machine.size)) return;
    this.history.compact(this.place, this.machine.snapshot());
  }

  #send(to: NodeId, message: ToLeader | ToFollower): void {
    if (to === this.#env.id) this.#step(to, message);
    else this.#channels.send(to, message);
  }

  #step(from: NodeId, message: ToLeader | ToFollower): void {
    switch (message.type) {
      case 'zab_follow':
      case 'zab_ack_epoch':
      case 'zab_ack':
      case 'zab_request':
        this.leading?.receive(from, message);
        break;
      default:
        this.#follower?.receive(message);
    }
  }
}
