// A client of a replicated key–value store. What counts as certain:
// - `fail` for a command only where every attempt ended with a definite answer, or the store itself
//   refused it (a cas whose precondition fails: the answer to the first attempt that arrived is the
//   answer to all).
// - A read has no effect, so one that got no answer in time is a `fail`, not an `info`: nothing can
//   come of it later, and its process may live on. (Jepsen's clients do the same for idempotent
//   operations.)

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Body } from '../../src/node/types.ts';
import type { Client, Completion, Invocation, MessagingContext } from '../../src/system/system.ts';
import { SessionClient } from '../replicated/session-client.ts';
import { SessionError } from '../replicated/session-error.ts';
import { codeName } from '../wire/requester.ts';

const FINAL = new Set([codeName(MaelstromError.preconditionFailed)]);

/** Opens a client that prefers `context.home`. Rejects when no node can be reached. */
export async function openKvClient(context: MessagingContext): Promise<KvClient> {
  const options = { replicas: context.nodes, errors: SessionError, final: FINAL };
  return new KvClient(await SessionClient.open(context, options));
}

export class KvClient implements Client {
  readonly #store: SessionClient;

  constructor(store: SessionClient) {
    this.#store = store;
  }

  invoke(invocation: Invocation): Promise<Completion> {
    switch (invocation.f) {
      case 'read':
        return this.ask({ type: 'read', key: invocation.key ?? '' });
      case 'write':
      case 'cas':
      case 'append':
      case 'delete':
        return this.#command(invocation);
      default:
        return Promise.reject(new Error(`the store has no operation ${invocation.f}`));
    }
  }

  close(): void {
    this.#store.close();
  }

  /** Asks something that changes nothing, and returns the `value` of the answer. */
  async ask(question: Body): Promise<Completion> {
    const outcome = await this.#store.ask(question, this.#store.deadline());
    if (outcome.kind !== 'answer') return { type: 'fail', error: outcome.error };
    return { type: 'ok', value: outcome.body['value'] ?? null };
  }

  async #command({ f, key = '', value = null }: Invocation): Promise<Completion> {
    const [from, to] = f === 'cas' ? (value as readonly [Json, Json]) : [];
    const body = f === 'cas' ? { type: f, key, from, to } : { type: f, key, value };
    const outcome = await this.#store.command(body as Body, this.#store.deadline());
    if (outcome.kind === 'answer') return { type: 'ok', value };
    return { type: outcome.kind === 'refused' ? 'fail' : 'info', error: outcome.error };
  }
}
