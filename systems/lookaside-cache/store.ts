// What is cached: registers on a disk, and the order in which they were changed. It tells all
// caches of each change, and whoever was not told what it has missed (Nishtala et al. 2013, section
// 4.1, whose daemons read the log of the database).

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Message, NodeEnv, NodeProgram } from '../../src/node/types.ts';
import { Replica } from '../registers/replica.ts';
import { isLater, type Stamp } from '../registers/stamps.ts';
import { Quorum } from '../wire/quorum.ts';
import { Replies } from '../wire/replies.ts';
import { type Settings, settingsOf } from './settings.ts';

/** Fetches of one key that are remembered. */
const FETCHES_MAX = 50;

/** Changes `from + 1` to `until` are of these keys. Each life of the store counts anew. */
export type Changes = {
  readonly life: string;
  readonly from: number;
  readonly until: number;
  readonly keys: readonly string[];
};

/** Leave to fetch a value and to put it into the cache. */
export type Lease = {
  readonly name: string;
  /** Another one after each change that the cache has heard of. */
  readonly by: string;
  /** When it was given; milliseconds on the clock of the cache. */
  readonly at: number;
};

/** What invariants look at. */
export interface StoreState {
  readonly life: string;
  readonly replica: Pick<Replica, 'synced' | 'changes'>;
}

export class Store implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #replies: Replies;
  readonly #quorum: Quorum;
  readonly #replica: Replica;
  readonly #settings: Settings;
  readonly #life: string;
  readonly #fetches = new Map<string, readonly Lease[]>();
  #written = 0;

  constructor(env: NodeEnv) {
    this.#env = env;
    this.#replies = new Replies(env);
    this.#quorum = new Quorum(env, () => undefined);
    this.#replica = new Replica(env, isLater);
    this.#settings = settingsOf(env.options);
    this.#life = this.#quorum.name();
  }

  start(): void {
    this.#replica.load();
    for (const { stamp } of this.#replica.synced.values()) {
      this.#written = Math.max(this.#written, stamp[0]);
    }
  }

  inspect(): StoreState {
    return { life: this.#life, replica: this.#replica };
  }

  receive(message: Message): void {
    const { src, body } = message;
    const key = String(body['key']);
    switch (body.type) {
      case 'fetch': {
        this.#note(key, (body['lease'] ?? null) as Lease | null);
        const { value, stamp } = this.#replica.read(key);
        const reply = (): void =>
          this.#replies.reply(message, { type: 'fetch_ok', value, version: stamp[0] });
        this.#env.clock.setTimer(this.#settings.fetchMs, reply);
        break;
      }
      case 'write':
        void this.#write(message, key, body['value'] ?? null);
        break;
      case 'fetches': {
        const fetches = (this.#fetches.get(key) ?? []).map(({ by, at }) => [by, at]);
        const value = { leaseMs: this.#settings.leaseMs, fetches };
        this.#replies.reply(message, { type: 'fetches_ok', value });
        break;
      }
      case 'missed': {
        const known = body['life'] === this.#life ? Number(body['known']) : Number.NaN;
        this.#quorum.reply(src, body, this.#changesSince(known));
        break;
      }
      case 'status':
        this.#replies.reply(message, {
          type: 'status_ok',
          role: 'store',
          keys: this.#replica.synced.size,
        });
        break;
      default:
        this.#replies.error(message, MaelstromError.notSupported, 'unknown request type');
    }
  }

  async #write(message: Message, key: string, value: Json): Promise<void> {
    const stamp: Stamp = [++this.#written, ''];
    const stored = this.#replica.store([{ key, stamp, value }]);
    if (!this.#env.bugs.has('unsynced-write')) await stored;
    this.#replies.reply(message, { type: 'write_ok' });
    const changes = this.#changesSince(this.#replica.changes.length - 1);
    for (const peer of this.#env.peers) this.#env.send(peer, { type: 'changed', ...changes });
  }

  /** Who knows nothing of this life has nothing that could have changed. */
  #changesSince(known: number): Changes {
    const { changes } = this.#replica;
    const until = changes.length;
    const from = Number.isNaN(known) ? until : known;
    return { life: this.#life, from, until, keys: [...new Set(changes.slice(from))] };
  }

  #note(key: string, lease: Lease | null): void {
    const known = this.#fetches.get(key) ?? [];
    // The question may have come twice.
    if (lease === null || known.some(({ name }) => name === lease.name)) return;
    this.#fetches.set(key, [...known, lease].slice(-FETCHES_MAX));
  }
}
