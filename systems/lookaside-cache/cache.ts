// A cache that is looked into first, and that its clients fill (Nishtala et al. 2013, section
// 3.2.1):
//
//   get ─► nothing there, but a lease ─► the client fetches the value from the store
//                                          └─► set, as long as the lease is good
//
// A change takes the value away, and the lease too: what was fetched before it cannot come after
// it. Whoever asks while another one has the lease waits for a moment, and does not go to the
// store. What is here may be old only as long as the store was not heard of.

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Body, Message, NodeEnv, NodeId, NodeProgram } from '../../src/node/types.ts';
import { Quorum } from '../wire/quorum.ts';
import { Replies } from '../wire/replies.ts';
import { storeOf } from './roles.ts';
import { type Settings, settingsOf } from './settings.ts';
import type { Changes, Lease } from './store.ts';

/** Questions in the time that what is here may be old. */
const QUESTIONS = 4;

/** What is here of a key, since it was changed. */
interface Entry {
  readonly by: string;
  lease: Lease | null;
  /** Null until it was set. */
  content: { readonly value: Json; readonly version: number } | null;
}

/** What invariants look at. */
export interface CacheState {
  readonly entries: ReadonlyMap<string, Readonly<Entry>>;
  /** How far it has heard of the changes of which life of the store. */
  readonly known: Pick<Changes, 'life' | 'until'>;
}

export class Cache implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #replies: Replies;
  readonly #quorum: Quorum;
  readonly #settings: Settings;
  readonly #store: NodeId;
  readonly #entries = new Map<string, Entry>();
  readonly #state: { entries: CacheState['entries']; known: CacheState['known'] };
  /** Nothing that was changed before that is missing here. */
  #completeUntil = Number.NEGATIVE_INFINITY;

  constructor(env: NodeEnv) {
    this.#env = env;
    this.#replies = new Replies(env);
    this.#quorum = new Quorum(env, () => undefined);
    this.#settings = settingsOf(env.options);
    this.#store = storeOf([env.id, ...env.peers]);
    this.#state = { entries: this.#entries, known: { life: '', until: 0 } };
  }

  start(): void {
    void this.#listen();
  }

  inspect(): CacheState {
    return this.#state;
  }

  receive(message: Message): void {
    const { src, body } = message;
    const key = String(body['key']);
    switch (body.type) {
      case 'get':
        this.#replies.reply(message, { type: 'get_ok', ...this.#get(key) });
        break;
      case 'set':
        this.#set(key, body);
        this.#replies.reply(message, { type: 'set_ok' });
        break;
      case 'changed':
        this.#change(body as unknown as Changes);
        break;
      case 'answer':
        this.#quorum.answer(src, body);
        break;
      case 'status':
        this.#replies.reply(message, {
          type: 'status_ok',
          role: 'cache',
          keys: this.#entries.size,
        });
        break;
      default:
        this.#replies.error(message, MaelstromError.notSupported, 'unknown request type');
    }
  }

  /** The value; or a lease, null where nothing can be kept here now; or the word to come again. */
  #get(key: string): Omit<Body, 'type'> {
    const { bugs, clock, metrics } = this.#env;
    const now = clock.monotonic();
    const isComplete = now - this.#completeUntil <= this.#settings.staleMs;
    if (!isComplete && !bugs.has('deaf-cache')) return { lease: null };
    const entry = this.#entries.get(key) ?? { by: this.#quorum.name(), lease: null, content: null };
    this.#entries.set(key, entry);
    metrics.count(entry.content === null ? 'misses_total' : 'hits_total');
    if (entry.content !== null) return { value: entry.content.value };
    const isFetched = entry.lease !== null && now - entry.lease.at < this.#settings.leaseMs;
    if (isFetched && !bugs.has('thundering-herd')) return { again: true };
    entry.lease = { name: this.#quorum.name(), by: entry.by, at: now };
    return { lease: entry.lease };
  }

  #set(key: string, { name, value = null, version }: Body): void {
    const content = { value, version: Number(version) };
    const entry = this.#entries.get(key);
    const isGood = entry?.lease?.name === name && entry?.content === null;
    if (entry !== undefined && isGood) entry.content = content;
    else if (this.#env.bugs.has('stale-set')) {
      this.#entries.set(key, { by: this.#quorum.name(), lease: null, content });
    }
  }

  /** Asks the store over and over what it has missed. */
  async #listen(): Promise<void> {
    const { clock } = this.#env;
    const everyMs = this.#settings.staleMs / QUESTIONS;
    clock.setTimer(everyMs, () => void this.#listen());
    const asked = clock.monotonic();
    const { life, until: known } = this.#state.known;
    const isEnough = (answers: readonly Json[]): boolean => answers.length > 0;
    const asking = { isEnough, patienceMs: everyMs };
    const answers = await this.#quorum.ask({ type: 'missed', life, known }, [this.#store], asking);
    if (answers === null) return;
    this.#change(answers[0] as Changes);
    this.#completeUntil = Math.max(this.#completeUntil, asked);
  }

  #change({ life, from, until, keys }: Changes): void {
    const { known } = this.#state;
    const isOther = life !== known.life && !(known.life !== '' && this.#env.bugs.has('same-life'));
    if (isOther) this.#entries.clear();
    // Some that came before are missing: they come with the next answer.
    else if (from > known.until) return;
    for (const key of keys) this.#entries.delete(key);
    this.#state.known = { life, until: isOther ? until : Math.max(until, known.until) };
  }
}
