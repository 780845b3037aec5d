// A client of gossip: tells and asks its home node, and others where that does not answer.

import type { Client, Completion, Invocation, MessagingContext } from '../../src/system/system.ts';
import { askUntilCertain } from '../wire/asking.ts';
import { Requester } from '../wire/requester.ts';

export async function openGossipClient(context: MessagingContext): Promise<Client> {
  const requester = await Requester.open(context);
  return {
    async invoke({ f, value = null }: Invocation): Promise<Completion> {
      const isRead = f === 'read';
      const body = isRead ? { type: f } : { type: f, value };
      const outcome = await askUntilCertain(requester, { body, node: context.home, isRead });
      if (outcome.type !== 'ok') return outcome;
      return { type: 'ok', value: isRead ? (outcome.body['value'] ?? null) : value };
    },
    close: () => requester.close(),
  };
}
