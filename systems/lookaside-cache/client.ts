// A client of lookaside-cache: it looks into the cache first, and fills it where nothing is there.
// Where the cache is away, or has not heard of the store for too long, it asks the store alone.

import type { JsonObject } from '../../src/base/json.ts';
import type { Body } from '../../src/node/types.ts';
import type { Client, Completion, Invocation, MessagingContext } from '../../src/system/system.ts';
import { askUntilCertain } from '../wire/asking.ts';
import { Requester } from '../wire/requester.ts';
import { cacheOf, storeOf } from './roles.ts';

/** What a cache that cannot be asked would say. */
const ABSENT: Body = { type: 'get_ok', lease: null };

export async function openLookasideClient(context: MessagingContext): Promise<Client> {
  const requester = await Requester.open(context, { backOffFirstMs: 2, backOffMaxMs: 20 });
  const node = storeOf(context.nodes);
  const askStore = (body: Body, deadline: number) =>
    askUntilCertain(
      requester,
      { body, node, nodes: [node], isRead: body.type !== 'write' },
      deadline,
    );

  const read = async (key: string): Promise<Completion> => {
    const deadline = requester.deadline();
    const cache = cacheOf(key, context.nodes);
    for (let turn = 0; ; turn++) {
      const sent = await requester.send(cache, { type: 'get', key }, deadline);
      const found = sent.kind === 'answer' ? sent.body : ABSENT;
      if (found['value'] !== undefined) return { type: 'ok', value: found['value'] };
      if (found['again'] === true && requester.now() < deadline) {
        await requester.backOff(turn, deadline);
        continue;
      }
      const lease = (found['lease'] ?? null) as JsonObject | null;
      const fetched = await askStore({ type: 'fetch', key, lease }, deadline);
      if (fetched.type !== 'ok') return fetched;
      const { value = null, version = 0 } = fetched.body;
      if (lease !== null) {
        const name = lease['name'] ?? null;
        await requester.send(cache, { type: 'set', key, name, value, version }, deadline);
      }
      return { type: 'ok', value };
    }
  };

  return {
    async invoke({ f, key = '', value = null }: Invocation): Promise<Completion> {
      if (f === 'read') return read(key);
      const outcome = await askStore({ type: f, key, value }, requester.deadline());
      if (outcome.type !== 'ok') return outcome;
      return { type: 'ok', value: outcome.body['value'] ?? value };
    },
    close: () => requester.close(),
  };
}
