// A client's side of the protected store: writes under the token of a lock, and reads.

import type { JsonObject } from '../../src/base/json.ts';
import type { OpError } from '../../src/history/types.ts';
import type { Body, NodeId } from '../../src/node/types.ts';
import type { Completion } from '../../src/system/system.ts';
import type { Attempt } from '../replicated/attempt.ts';
import { codeName } from '../wire/requester.ts';
import { StoreError } from './store.ts';

const STALE_TOKEN = codeName(StoreError.staleToken, StoreError);

/** Asks one node; times are in milliseconds since the run started. */
export interface Asker {
  now(): number;
  attempt(node: NodeId, body: Body, deadline: number): Promise<Attempt>;
  /** Waits before the next attempt, longer with every turn. */
  backOff(turn: number, deadline: number): Promise<void>;
}

export class ProtectedStoreClient {
  readonly #asker: Asker;
  readonly #store: NodeId;
  /** Numbers the writes of this client, over all tokens. */
  #writes = 0;

  constructor(asker: Asker, store: NodeId) {
    this.#asker = asker;
    this.#store = store;
  }

  /** `asked`: `{token, value}`. */
  async write(key: string, asked: JsonObject, deadline: number): Promise<Completion> {
    const { token, value } = asked;
    const sequence = ++this.#writes;
    const body: Body = {
      type: 'protected_write',
      key,
      token: token ?? null,
      sequence,
      value: value ?? null,
    };
    let certain = true;
    let error: OpError = { code: 'timeout', text: 'no answer in time' };
    for (let turn = 0; this.#asker.now() < deadline; turn++) {
      const result = await this.#asker.attempt(this.#store, body, deadline);
      if (result.kind === 'answer') return { type: 'ok', value: asked };
      error = result.error;
      if (result.kind === 'unknown') certain = false;
      // An earlier attempt may have been written before the newer token came.
      if (error.code === STALE_TOKEN) break;
      await this.#asker.backOff(turn, deadline);
    }
    return certain ? { type: 'fail', error } : { type: 'info', error };
  }

  /** Gives `{token, value}`, or null where nothing was written. */
  async read(key: string, deadline: number): Promise<Completion> {
    let error: OpError = { code: 'timeout', text: 'no answer in time' };
    for (let turn = 0; this.#asker.now() < deadline; turn++) {
      const body: Body = { type: 'protected_read', key };
      const result = await this.#asker.attempt(this.#store, body, deadline);
      if (result.kind === 'answer') {
        const { token, value } = result.body;
        return {
          type: 'ok',
          value: token === null ? null : { token: token ?? null, value: value ?? null },
        };
      }
      error = result.error;
      await this.#asker.backOff(turn, deadline);
    }
    return { type: 'fail', error };
  }
}
