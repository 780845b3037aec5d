// A node of redlock: a store of its own, and the library that asks all stores, for those who talk
// to it. Sanfilippo, "Distributed Locks with Redis" (redis.io), with fencing tokens, which that
// lock does not have.
//
//   acquire   set a value at a majority where there is none ─► raise the token there ─► told, if
//             time is left
//   extend    the value gets more time wherever it is still there
//   release   the value is taken away wherever it is

import { extended } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type {
  Body,
  CreateProgram,
  Message,
  NodeEnv,
  NodeId,
  NodeProgram,
} from '../../src/node/types.ts';
import { lockNodesOf, storeOf } from '../protected-store/roles.ts';
import { ProtectedStore } from '../protected-store/store.ts';
import { Quorum } from '../wire/quorum.ts';
import { Replies } from '../wire/replies.ts';
import { LockStore, type StoreAnswer } from './lock-store.ts';
import { leaseMsOf } from './settings.ts';

/** Part of a lease that a node waits for the stores at most, so that something is left of it. */
const PATIENCE = 0.25;
/** Part of a lease by which the clocks of the stores may go faster. */
const DRIFT = 0.01;

/** Who was last told that it has a lock. */
export interface Told {
  readonly lock: string;
  readonly value: string;
}

/** What invariants look at. */
export interface RedlockState {
  readonly store: Pick<LockStore, 'synced'>;
  /** Stores that are a majority. */
  readonly majority: number;
  /** Null before anybody was. */
  readonly told: Told | null;
}

class RedlockNode implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #replies: Replies;
  readonly #store: LockStore;
  readonly #quorum: Quorum;
  readonly #stores: readonly NodeId[];
  readonly #leaseMs: number;
  readonly #state: { -readonly [Name in keyof RedlockState]: RedlockState[Name] };

  constructor(env: NodeEnv) {
    this.#env = env;
    this.#replies = new Replies(env);
    this.#store = new LockStore(env);
    this.#quorum = new Quorum(env, (body) => this.#serve(env.id, body));
    this.#stores = lockNodesOf([env.id, ...env.peers]);
    this.#leaseMs = leaseMsOf(env.options);
    const majority = Math.floor(this.#stores.length / 2) + 1;
    this.#state = { store: this.#store, majority, told: null };
  }

  start(): void {
    this.#store.start();
  }

  inspect(): RedlockState {
    return this.#state;
  }

  receive(message: Message): void {
    const { src, body } = message;
    switch (body.type) {
      case 'answer':
        this.#quorum.answer(src, body);
        break;
      case 'set':
      case 'raise':
      case 'free':
      case 'renew':
        this.#serve(src, body);
        break;
      case 'acquire':
        void this.#acquire(message);
        break;
      case 'extend':
        void this.#extend(message);
        break;
      case 'release':
        void this.#release(message);
        break;
      case 'status':
        this.#replies.reply(message, { type: 'status_ok', role: 'lock-store' });
        break;
      default:
        this.#replies.error(message, MaelstromError.notSupported, 'unknown request type');
    }
  }

  /** As one of the stores. */
  #serve(from: NodeId, request: Body): void {
    this.#store.serve(request, (answer) => this.#quorum.reply(from, request, answer));
  }

  async #acquire(message: Message): Promise<void> {
    const { bugs, clock, random } = this.#env;
    const lock = String(message.body['lock']);
    const value = this.#quorum.name();
    const askedAt = clock.monotonic();
    const set = await this.#ask('set', { lock, value });
    const token = Math.max(0, ...(set ?? []).map((answer) => answer.token)) + 1;
    const isSet = set !== null && set.length > 0;
    const raised = isSet ? await this.#ask('raise', { lock, value, token }) : null;
    const passedMs = clock.monotonic() - askedAt;
    const leaseMs = Math.floor(this.#leaseMs * (1 - DRIFT));
    if (raised === null || raised.length === 0 || passedMs >= leaseMs) {
      void this.#ask('free', { lock, value });
      this.#replies.error(message, MaelstromError.temporarilyUnavailable, 'no majority is free');
      return;
    }
    this.#state.told = { lock, value };
    this.#replies.reply(message, {
      type: 'acquire_ok',
      value,
      token: bugs.has('value-as-token') ? random.int(2 ** 31) : token,
      // A lease begins before the stores are asked, and so ends before they let go.
      lease_ms: bugs.has('lease-from-answer') ? leaseMs + Math.ceil(passedMs) : leaseMs,
    });
  }

  async #extend(message: Message): Promise<void> {
    const { lock = null, value = null } = message.body;
    const extended = await this.#ask('renew', { lock, value });
    if (extended === null) this.#noAnswer(message);
    else if (extended.length > 0) this.#replies.reply(message, { type: 'extend_ok' });
    else this.#replies.error(message, MaelstromError.preconditionFailed, 'the lock was lost');
  }

  async #release(message: Message): Promise<void> {
    const { lock = null, value = null } = message.body;
    if ((await this.#ask('free', { lock, value })) === null) this.#noAnswer(message);
    else this.#replies.reply(message, { type: 'release_ok' });
  }

  #noAnswer(message: Message): void {
    this.#replies.error(message, MaelstromError.timeout, 'too few stores answer');
  }

  /**
   * Asks all stores. The answers of a majority that has done it; none where too many have not; null
   * where too few answer in time.
   */
  async #ask(type: string, request: Omit<Body, 'type'>): Promise<readonly StoreAnswer[] | null> {
    const { length } = this.#stores;
    const needed = this.#env.bugs.has('half-is-enough')
      ? Math.floor(length / 2)
      : this.#state.majority;
    const doneIn = (answers: readonly unknown[]): readonly StoreAnswer[] =>
      (answers as readonly StoreAnswer[]).filter(({ isDone }) => isDone);
    const body = extended(request, { type, lease_ms: this.#leaseMs });
    const answers = await this.#quorum.ask(body, this.#stores, {
      patienceMs: this.#leaseMs * PATIENCE,
      isEnough: (answers) => {
        const done = doneIn(answers).length;
        return done >= needed || answers.length - done > length - needed;
      },
    });
    if (answers === null) return null;
    const done = doneIn(answers);
    return done.length >= needed ? done : [];
  }
}

export const createRedlock: CreateProgram = (env) =>
  storeOf([env.id, ...env.peers]) === env.id ? new ProtectedStore(env) : new RedlockNode(env);
