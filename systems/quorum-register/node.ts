// A node keeps a copy of all registers, and reads and writes them for clients at a quorum of the
// copies: Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing Systems" (1995),
// with several writers as Lynch and Shvartsman have it (1997).
//
//   write   ask a quorum for its latest version ─► store a later one at a quorum ─► done
//   read    ask a quorum for its latest version ─► store that at a quorum ─► return it

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type {
  Body,
  CreateProgram,
  Message,
  NodeEnv,
  NodeId,
  NodeProgram,
} from '../../src/node/types.ts';
import { Replica } from '../registers/replica.ts';
import { isLater, latestOf, type Stamp, type Version } from '../registers/stamps.ts';
import { placeOf } from '../wire/checksum.ts';
import { inOrder } from '../wire/node-order.ts';
import { type Asking, Quorum } from '../wire/quorum.ts';
import { Replies } from '../wire/replies.ts';
import { type Settings, settingsOf } from './settings.ts';

const SPREAD_EVERY_MS = 500;
const HAND_OVER_EVERY_MS = 500;

/** What a client was told last. */
export interface Told {
  readonly key: string;
  readonly stamp: Stamp;
}

/** What invariants look at. */
export interface QuorumState {
  readonly replica: Pick<Replica, 'synced' | 'changes'>;
  readonly settings: Settings;
  /** Null before there was any. */
  readonly told: Told | null;
}

class QuorumRegister implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #replies: Replies;
  readonly #replica: Replica;
  readonly #quorum: Quorum;
  readonly #settings: Settings;
  readonly #nodes: readonly NodeId[];
  /** What was kept for others and is theirs now, by key. */
  readonly #handedOver = new Map<string, Version>();
  /** By key: when the others are told again what was read of it. */
  readonly #spreadAgainAt = new Map<string, number>();
  readonly #state: { -readonly [Name in keyof QuorumState]: QuorumState[Name] };

  constructor(env: NodeEnv) {
    const { bugs, options, peers } = env;
    this.#env = env;
    this.#replies = new Replies(env);
    const byCounter: typeof isLater = ([counter], [other]) => counter > other;
    this.#replica = new Replica(env, bugs.has('equal-stamps') ? byCounter : isLater);
    this.#quorum = new Quorum(env, (body) => void this.#serve({ src: env.id, dest: env.id, body }));
    this.#nodes = inOrder([env.id, ...peers]);
    this.#settings = settingsOf(options, this.#nodes.length);
    this.#state = { replica: this.#replica, settings: this.#settings, told: null };
  }

  start(): void {
    this.#replica.load();
    this.#env.log('started', { keys: this.#replica.synced.size });
    if (this.#settings.isSloppy) void this.#handOver();
  }

  receive(message: Message): void {
    const { src, body } = message;
    switch (body.type) {
      case 'answer':
        this.#quorum.answer(src, body);
        break;
      case 'latest':
      case 'store':
        void this.#serve(message);
        break;
      case 'read':
        void this.#read(message);
        break;
      case 'write':
        void this.#write(message);
        break;
      case 'status':
        this.#replies.reply(message, {
          type: 'status_ok',
          role: 'replica',
          keys: this.#replica.synced.size,
        });
        break;
      default:
        this.#replies.error(message, MaelstromError.notSupported, 'unknown request type');
    }
  }

  inspect(): QuorumState {
    return this.#state;
  }

  /** As a replica. */
  async #serve({ src, body }: Message): Promise<void> {
    const { type, key, version } = body;
    const name = String(key);
    let answer: Json = null;
    if (type === 'latest') answer = { ...this.#replica.read(name) };
    else {
      const stored = this.#replica.store([{ key: name, ...(version as unknown as Version) }]);
      if (!this.#env.bugs.has('unsynced-store')) await stored;
    }
    this.#quorum.reply(src, body, answer);
  }

  async #read(message: Message): Promise<void> {
    const key = String(message.body['key']);
    const versions = await this.#latest(key);
    if (versions === null) return this.#refuse(message);
    const latest = latestOf(versions);
    const holders = versions.filter(({ stamp }) => !isLater(latest.stamp, stamp)).length;
    const { promise } = this.#settings;
    const writesBack = promise === 'linearizable' && !this.#env.bugs.has('no-write-back');
    if (writesBack && holders < this.#settings.writeQuorum && !(await this.#store(key, latest))) {
      return this.#refuse(message);
    }
    this.#tell(message, { type: 'read_ok', value: latest.value }, { key, stamp: latest.stamp });
    if (promise === 'eventual' && !this.#env.bugs.has('no-read-repair')) this.#spread(key, latest);
  }

  /**
   * Tells the others, however slow they are: it is theirs to keep the later one (Demers et al.
   * 1987, push). Not with every read, which would only keep slow links busy.
   */
  #spread(key: string, latest: Version): void {
    const now = this.#env.clock.monotonic();
    if (now < (this.#spreadAgainAt.get(key) ?? 0)) return;
    this.#spreadAgainAt.set(key, now + SPREAD_EVERY_MS);
    void this.#store(key, latest);
  }

  async #write(message: Message): Promise<void> {
    const { key: name, value = null } = message.body;
    const key = String(name);
    const versions = this.#env.bugs.has('own-counter')
      ? [this.#replica.read(key)]
      : await this.#latest(key);
    if (versions === null) return this.#refuse(message);
    const stamp: Stamp = [latestOf(versions).stamp[0] + 1, this.#quorum.name()];
    if (await this.#store(key, { stamp, value })) {
      return this.#tell(message, { type: 'write_ok' }, { key, stamp });
    }
    // Some may have it, and hand it on.
    this.#replies.error(message, MaelstromError.timeout, 'no quorum has said that it has it');
  }

  async #latest(key: string): Promise<readonly Version[] | null> {
    const { readQuorum, patienceMs } = this.#settings;
    const asking = answersOf(this.#needed(readQuorum), patienceMs);
    const answers = await this.#quorum.ask({ type: 'latest', key }, this.#homesOf(key), asking);
    return answers as readonly Version[] | null;
  }

  async #store(key: string, version: Version): Promise<boolean> {
    const { writeQuorum, patienceMs, isSloppy } = this.#settings;
    const homes = this.#homesOf(key);
    const asking = answersOf(this.#needed(writeQuorum), patienceMs);
    const body: Body = { type: 'store', key, version: { ...version } };
    if ((await this.#quorum.ask(body, homes, asking)) !== null) return true;
    if (!isSloppy) return false;
    return (await this.#quorum.ask(body, this.#nodes, asking)) !== null;
  }

  /**
   * Gives those their registers that this node has kept for them: hinted hand-off (DeCandia et al.
   * 2007, section 4.6).
   */
  async #handOver(): Promise<void> {
    const { id, clock } = this.#env;
    clock.setTimer(HAND_OVER_EVERY_MS, () => void this.#handOver());
    for (const [key, version] of this.#replica.synced) {
      const homes = this.#homesOf(key);
      if (homes.includes(id) || this.#handedOver.get(key) === version) continue;
      const body: Body = { type: 'store', key, version: { ...version } };
      const asking = answersOf(homes.length, HAND_OVER_EVERY_MS);
      if ((await this.#quorum.ask(body, homes, asking)) !== null)
        this.#handedOver.set(key, version);
    }
  }

  /** The nodes that a register belongs to: some that follow each other, from one that is drawn. */
  #homesOf(key: string): readonly NodeId[] {
    const { length } = this.#nodes;
    const { copies } = this.#settings;
    if (copies === length) return this.#nodes;
    const first = placeOf(key, length);
    return Array.from(
      { length: copies },
      (_, place) => this.#nodes[(first + place) % length] ?? '',
    );
  }

  #needed(quorum: number): number {
    return this.#env.bugs.has('half-quorum') ? Math.floor(this.#settings.copies / 2) : quorum;
  }

  #tell(message: Message, body: Body, told: Told): void {
    this.#state.told = told;
    this.#replies.reply(message, body);
  }

  #refuse(message: Message): void {
    this.#replies.error(message, MaelstromError.temporarilyUnavailable, 'no quorum answers');
  }
}

function answersOf(needed: number, patienceMs: number): Asking {
  return { isEnough: ({ length }) => length >= needed, patienceMs };
}

export const createQuorumRegister: CreateProgram = (env) => new QuorumRegister(env);
