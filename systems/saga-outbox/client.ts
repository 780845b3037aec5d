// A client of saga-outbox: each question has one node that can answer it.

import type { JsonObject } from '../../src/base/json.ts';
import type { Client, Completion, Invocation, MessagingContext } from '../../src/system/system.ts';
import { askUntilCertain } from '../wire/asking.ts';
import { Requester } from '../wire/requester.ts';
import { homeOf, ordersOf } from './roles.ts';

export async function openSagaClient(context: MessagingContext): Promise<Client> {
  const requester = await Requester.open(context);
  return {
    async invoke({ f, value }: Invocation): Promise<Completion> {
      const asked = (value ?? {}) as JsonObject;
      const isLook = f === 'look';
      const node = isLook ? homeOf(String(asked['place']), context.nodes) : ordersOf(context.nodes);
      const body = { ...asked, type: f };
      const asking = { body, node, nodes: [node], isRead: f !== 'order' };
      const outcome = await askUntilCertain(requester, asking);
      if (outcome.type !== 'ok') return outcome;
      const { place = null, left = null, taken = null, outcomes = null } = outcome.body;
      if (isLook) return { type: 'ok', value: { place, left, taken } };
      return { type: 'ok', value: f === 'order' ? asked : outcomes };
    },
    close: () => requester.close(),
  };
}
