// Locks on ephemeral nodes: the recipe of Hunt et al. 2010, section 2.4, "simple locks without herd
// effect". The store knows nothing of locks.
//
//   1  make an ephemeral node below the lock
//   2  the first of those that are there holds the lock
//   3  whoever is not the first watches the one before it, and looks again when that is gone
//
// Who holds the lock can count on it from when it is told until (when it asked + the length of its
// session): so long the session lives, whatever becomes of the client. The place of its node in the
// log is the fencing token.
//
// Where nobody can tell what became of a node, the operation is `info`: then its process is
// retired, the signs of life end, and the node goes with the session.

import type { Json, JsonObject } from '../../src/base/json.ts';
import type { OpError } from '../../src/history/types.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Client, ClientContext, Completion, Invocation } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';
import { type Outcome, SessionClient } from '../replicated/session-client.ts';
import { SessionError } from '../replicated/session-error.ts';
import { codeName } from '../wire/requester.ts';
import type { EphemeralNode } from './ephemeral-nodes.ts';
import { LOCK_OPTIONS } from './settings.ts';

/** Part of an operation's time for which it may wait; the rest is for taking its node back. */
const PATIENCE = 0.7;
const NO_NODE = codeName(MaelstromError.keyDoesNotExist);
const HELD: OpError = { code: 'lock-held', text: 'somebody else has the lock, or waits for it' };
const NOT_HOLDER: OpError = { code: 'not-holder', text: 'it has no node below the lock' };

/** Opens a client that prefers `context.home`. Rejects when no node can be reached. */
export async function openLockClient(context: ClientContext): Promise<Client> {
  const sessionMs = numbersOf(LOCK_OPTIONS, context.options)('sessionMs');
  const store = await SessionClient.open(context, {
    replicas: context.nodes,
    errors: SessionError,
    final: new Set([NO_NODE]),
    opening: { session_ms: sessionMs },
  });
  return new LockClient(store, sessionMs);
}

class LockClient implements Client {
  readonly #store: SessionClient;
  readonly #sessionMs: number;

  constructor(store: SessionClient, sessionMs: number) {
    this.#store = store;
    this.#sessionMs = sessionMs;
  }

  async invoke({ f, key: lock = '', value }: Invocation): Promise<Completion> {
    const { owner, wait } = (value ?? {}) as JsonObject;
    switch (f) {
      case 'acquire':
        return this.#acquire(lock, String(owner), wait === true);
      case 'extend':
        return this.#extend(lock, String(owner));
      case 'release':
        return this.#release(lock, String(owner));
      case 'holder': {
        const listed = await this.#list(lock);
        if (listed.kind !== 'answer') return { type: 'fail', error: listed.error };
        const [first] = nodesOf(listed);
        return { type: 'ok', value: first ? { owner: first.name, token: first.place } : null };
      }
      default:
        throw new Error(`a lock has no operation ${f}`);
    }
  }

  close(): void {
    this.#store.close();
  }

  async #acquire(lock: string, owner: string, wait: boolean): Promise<Completion> {
    const deadline = this.#store.deadline();
    const patience = this.#store.now() + (deadline - this.#store.now()) * PATIENCE;
    if (!wait) {
      const listed = await this.#list(lock, patience);
      if (listed.kind !== 'answer') return { type: 'fail', error: listed.error };
      if (nodesOf(listed).length > 0) return { type: 'fail', error: HELD };
    }
    let outcome = await this.#store.command({ type: 'create', key: lock, value: owner }, patience);
    if (outcome.kind === 'refused') return { type: 'fail', error: outcome.error };
    let before: EphemeralNode | undefined;
    while (outcome.kind === 'answer') {
      const nodes = nodesOf(outcome);
      const turn = nodes.findIndex(({ name }) => name === owner);
      if (turn === 0) return { type: 'ok', value: this.#granted(nodes[0] as EphemeralNode) };
      // Its session has ended, and nobody knows whether it was its turn before.
      if (turn < 0) return { type: 'info', error: NOT_HOLDER };
      before = nodes[turn - 1] as EphemeralNode;
      if (!wait) break;
      await this.#store.ask({ type: 'watch_node', key: lock, place: before.place }, patience);
      outcome = await this.#list(lock, patience);
    }
    return this.#giveUp(lock, owner, before, deadline);
  }

  /** It was never its turn where the one before it is still there, or it never had a node. */
  async #giveUp(
    lock: string,
    owner: string,
    before: EphemeralNode | undefined,
    deadline: number,
  ): Promise<Completion> {
    const body = { type: 'remove', key: lock, value: owner };
    const taken = await this.#store.commandInSession(body, deadline);
    const isBehind =
      taken.kind === 'answer'
        ? nodesOf(taken).some(({ place }) => place === before?.place)
        : taken.error.code === NO_NODE;
    const error = { code: 'not-granted', text: 'taken back after a while' };
    return { type: isBehind ? 'fail' : 'info', error };
  }

  /** Every command of a session is a sign of life: its lease begins anew. */
  async #extend(lock: string, owner: string): Promise<Completion> {
    const listed = await this.#list(lock);
    if (listed.kind !== 'answer') return { type: 'info', error: listed.error };
    const [first] = nodesOf(listed);
    if (first?.name !== owner) return { type: 'fail', error: NOT_HOLDER };
    return { type: 'ok', value: this.#granted(first) };
  }

  async #release(lock: string, owner: string): Promise<Completion> {
    const body = { type: 'remove', key: lock, value: owner };
    const removed = await this.#store.command(body, this.#store.deadline());
    if (removed.kind === 'answer') return { type: 'ok', value: { owner } };
    if (removed.error.code === NO_NODE) return { type: 'fail', error: NOT_HOLDER };
    return { type: 'info', error: removed.error };
  }

  #list(lock: string, deadline = this.#store.deadline()): Promise<Outcome> {
    return this.#store.command({ type: 'list', key: lock }, deadline);
  }

  #granted({ name, place }: EphemeralNode): Json {
    return { owner: name, token: place, leaseMs: this.#sessionMs };
  }
}

function nodesOf({ body }: Extract<Outcome, { kind: 'answer' }>): readonly EphemeralNode[] {
  return body['nodes'] as readonly EphemeralNode[];
}
