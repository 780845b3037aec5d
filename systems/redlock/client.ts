// A client of redlock: what a workload asks for, as requests to the nodes and to the protected
// store. Whether a lock is still its own it tells by its own clock: stores that it has again have
// had others in between.

import type { Json, JsonObject } from '../../src/base/json.ts';
import type { OpError } from '../../src/history/types.ts';
import { isDefinite, MaelstromError } from '../../src/node/errors.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Client, Completion, Invocation, MessagingContext } from '../../src/system/system.ts';
import { ProtectedStoreClient } from '../protected-store/client.ts';
import { lockHomeOf, lockNodesOf, storeOf } from '../protected-store/roles.ts';
import { StoreError } from '../protected-store/store.ts';
import { attemptOf } from '../replicated/attempt.ts';
import { askUntilCertain, type Outcome } from '../wire/asking.ts';
import { codeName, Requester } from '../wire/requester.ts';

/** Part of an operation's time in which a lock is asked for anew; the rest is for the answer. */
const PATIENCE = 0.7;

interface Held {
  readonly value: Json;
  readonly token: Json;
  readonly leaseMs: number;
  /** Milliseconds since the run started. */
  until: number;
}

export async function openRedlockClient(context: MessagingContext): Promise<Client> {
  const home = lockHomeOf(context);
  const requester = await Requester.open({ ...context, home }, { errors: StoreError });
  return new RedlockClient(requester, context.nodes, home);
}

class RedlockClient implements Client {
  readonly #requester: Requester;
  readonly #store: ProtectedStoreClient;
  readonly #home: NodeId;
  readonly #nodes: readonly NodeId[];
  /** By owner. */
  readonly #held = new Map<string, Held>();

  constructor(requester: Requester, nodes: readonly NodeId[], home: NodeId) {
    this.#requester = requester;
    this.#home = home;
    this.#nodes = lockNodesOf(nodes);
    const asker = {
      now: () => requester.now(),
      attempt: async (...asked: Parameters<Requester['send']>) =>
        attemptOf(await requester.send(...asked)),
      backOff: (turn: number, deadline: number) => requester.backOff(turn, deadline),
    };
    this.#store = new ProtectedStoreClient(asker, storeOf(nodes));
  }

  invoke({ f, key: lock = '', value }: Invocation): Promise<Completion> {
    const asked = (value ?? {}) as JsonObject;
    const owner = String(asked['owner']);
    switch (f) {
      case 'acquire':
        return this.#acquire(lock, owner, asked['wait'] === true);
      case 'extend':
        return this.#extend(lock, owner);
      case 'release':
        return this.#release(lock, owner);
      case 'write':
        return this.#store.write(lock, asked, this.#requester.deadline());
      case 'read':
        return this.#store.read(lock, this.#requester.deadline());
      default:
        return Promise.resolve(failed('not-offered', `redlock cannot ${f}`));
    }
  }

  close(): void {
    this.#requester.close();
  }

  async #acquire(lock: string, owner: string, wait: boolean): Promise<Completion> {
    const requester = this.#requester;
    const deadline = requester.deadline();
    const patience = requester.now() + (deadline - requester.now()) * PATIENCE;
    let node = this.#home;
    let error: OpError = { code: 'timeout', text: 'no answer in time' };
    for (let turn = 0; requester.now() < patience; turn++) {
      const askedAt = requester.now();
      const sent = await requester.send(node, { type: 'acquire', lock }, deadline);
      if (sent.kind === 'answer') {
        const { value = null, token = null, lease_ms } = sent.body;
        const leaseMs = Number(lease_ms);
        this.#held.set(owner, { value, token, leaseMs, until: askedAt + leaseMs });
        return { type: 'ok', value: { owner, token, leaseMs } };
      }
      error = sent.error;
      const isUnknown =
        sent.kind === 'no-reply' || (sent.kind === 'error' && !isDefinite(sent.code));
      if (isUnknown) return { type: 'info', error };
      if (sent.kind === 'error' && !wait) break;
      node = requester.other(node, this.#nodes);
      await requester.backOff(turn, deadline);
    }
    return { type: 'fail', error };
  }

  async #extend(lock: string, owner: string): Promise<Completion> {
    const askedAt = this.#requester.now();
    const held = this.#held.get(owner);
    const outcome = await this.#ask('extend', lock, held?.value ?? owner);
    if (outcome.type !== 'ok') return { type: 'fail', error: outcome.error };
    if (held === undefined || this.#requester.now() >= held.until) return notHolder(lock);
    held.until = askedAt + held.leaseMs;
    return { type: 'ok', value: { owner, token: held.token, leaseMs: held.leaseMs } };
  }

  async #release(lock: string, owner: string): Promise<Completion> {
    const held = this.#held.get(owner);
    const isOver = held === undefined || this.#requester.now() >= held.until;
    this.#held.delete(owner);
    const outcome = await this.#ask('release', lock, held?.value ?? owner);
    if (isOver) return notHolder(lock);
    if (outcome.type !== 'ok') return { type: 'info', error: outcome.error };
    if (this.#requester.now() < held.until) return { type: 'ok', value: { owner } };
    return { type: 'info', error: { code: 'late', text: 'the lease may have ended before' } };
  }

  /** It can be asked twice: the value is of one holder only. */
  #ask(type: string, lock: string, value: Json): Promise<Outcome> {
    const body = { type, lock, value };
    const asked = { body, node: this.#home, nodes: this.#nodes, isRead: true };
    return askUntilCertain(this.#requester, asked);
  }
}

function notHolder(lock: string): Completion {
  return failed(codeName(MaelstromError.preconditionFailed), `${lock} is another's by now`);
}

function failed(code: string, text: string): Completion {
  return { type: 'fail', error: { code, text } };
}
