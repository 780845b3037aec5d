// Peers without a centre: each tells others what it has, and learns what it lacks (push and pull,
// Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", 1987).

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { CreateProgram, Message, NodeEnv, NodeId, NodeProgram } from '../../src/node/types.ts';
import { Replies } from '../wire/replies.ts';
import { type Chunk, Chunks, type Digest } from './chunks.ts';
import { Detector } from './detector.ts';
import { Members } from './members.ts';
import { type Settings, settingsOf } from './settings.ts';

/** What invariants look at. */
export interface GossipState {
  readonly chunks: Chunks;
}

/** A client that waits until its chunk is safe. */
interface Teller {
  readonly message: Message;
  readonly number: number;
}

class Gossip implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #replies: Replies;
  readonly #settings: Settings;
  readonly #chunks: Chunks;
  readonly #members: Members;
  readonly #detector: Detector;
  /** Of this life. */
  readonly #origin: string;
  /** What others were heard to have, at most; a disk may have lost it since. */
  readonly #heard = new Map<NodeId, Map<string, number>>();
  #tellers: readonly Teller[] = [];

  constructor(env: NodeEnv) {
    this.#env = env;
    this.#replies = new Replies(env);
    this.#settings = settingsOf(env.options);
    this.#chunks = new Chunks(env);
    this.#members = new Members(env.id, env.peers, !env.bugs.has('no-refutation'));
    this.#detector = new Detector(env, this.#members, this.#settings);
    this.#origin = `${env.id}.${env.random.int(2 ** 31).toString(36)}`;
  }

  start(): void {
    this.#chunks.load();
    this.#detector.start();
    const { clock, random } = this.#env;
    clock.setTimer(random.float() * this.#settings.exchangeMs, () => this.#tick());
  }

  receive(message: Message): void {
    const { src, body } = message;
    if (this.#env.peers.includes(src) && this.#detector.receive(message)) return;
    switch (body.type) {
      case 'exchange':
        void this.#exchange(message);
        break;
      case 'broadcast':
      case 'add':
        void this.#tell(message);
        break;
      case 'read':
        this.#replies.reply(message, { type: 'read_ok', value: this.#values() });
        break;
      case 'status':
        this.#replies.reply(message, {
          type: 'status_ok',
          role: 'peer',
          members: this.#members.table(),
        });
        break;
      default:
        this.#replies.error(message, MaelstromError.notSupported, 'unknown request type');
    }
  }

  inspect(): GossipState {
    return { chunks: this.#chunks };
  }

  async #tell(message: Message): Promise<void> {
    const value: Json = message.body['value'] ?? null;
    const chunk = await this.#chunks.make(this.#origin, value);
    this.#tellers = [...this.#tellers, { message, number: chunk.number }];
    this.#answer();
  }

  /**
   * How many chunks of an origin a majority has, as far as this node has heard. Only those count:
   * what one disk has may be gone tomorrow.
   */
  #safe(origin: string): number {
    const { bugs, peers } = this.#env;
    const own = this.#chunks.digest()[origin] ?? 0;
    if (bugs.has('one-copy')) return own;
    const counts = [own, ...peers.map((peer) => this.#heard.get(peer)?.get(origin) ?? 0)];
    return counts.sort((a, b) => b - a)[Math.floor(counts.length / 2)] ?? 0;
  }

  #values(): Json {
    return [...this.#chunks.all()].flatMap(([origin, chunks]) =>
      chunks.slice(0, this.#safe(origin)).map(({ value }) => value),
    );
  }

  #answer(): void {
    if (this.#tellers.length === 0) return;
    const safe = this.#safe(this.#origin);
    for (const { message, number } of this.#tellers) {
      if (number <= safe) this.#replies.reply(message, { type: `${message.body.type}_ok` });
    }
    this.#tellers = this.#tellers.filter(({ number }) => number > safe);
  }

  /** Compares itself with somebody, and with all while a client waits. */
  #tick(): void {
    const { clock, random } = this.#env;
    clock.setTimer(this.#settings.exchangeMs, () => this.#tick());
    const present = this.#members.present();
    if (present.length === 0) return;
    const partners = this.#tellers.length > 0 ? present : [random.pick(present)];
    for (const partner of partners) {
      // What is new here goes at once; for the rest the partner says what it lacks.
      const known = this.#heard.get(partner)?.get(this.#origin) ?? 0;
      const digest = { ...this.#chunks.digest(), [this.#origin]: known };
      this.#send(partner, this.#chunks.lackedBy(digest), 0);
    }
  }

  async #exchange({ src, body }: Message): Promise<void> {
    // Who is dead has to come back first, by the word of the detector.
    if (this.#members.stateOf(src) === 'dead') return;
    await this.#chunks.take(body['chunks'] as unknown as readonly Chunk[]);
    const digest = body['digest'] as Digest;
    const heard = this.#heard.get(src) ?? new Map<string, number>();
    this.#heard.set(src, heard);
    for (const [origin, count] of Object.entries(digest)) {
      heard.set(origin, Math.max(count, heard.get(origin) ?? 0));
    }
    this.#answer();
    const lacked = this.#env.bugs.has('push-only') ? [] : this.#chunks.lackedBy(digest);
    // Question, answer, and what the one who asked turned out to have more. Going on until both
    // have all would keep those busy whose disks are slow.
    const step = Number(body['step']);
    if (step === 0 || (step === 1 && lacked.length > 0)) this.#send(src, lacked, step + 1);
  }

  #send(to: NodeId, chunks: readonly Chunk[], step: number): void {
    const digest = this.#chunks.digest();
    this.#env.send(to, { type: 'exchange', digest, chunks: [...chunks], step });
  }
}

export const createGossip: CreateProgram = (env) => new Gossip(env);
