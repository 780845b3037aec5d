// A client of sharded-counter: asks its home node, or the one that a counter belongs to.

import type { Client, ClientContext, Completion, Invocation } from '../../src/system/system.ts';
import { askUntilCertain } from '../wire/asking.ts';
import { placeOf } from '../wire/checksum.ts';
import { inOrder } from '../wire/node-order.ts';
import { Requester } from '../wire/requester.ts';
import { schemeOf } from './settings.ts';

export async function openCounterClient(context: ClientContext): Promise<Client> {
  const requester = await Requester.open(context);
  const isSharded = schemeOf(context.options) === 'shards';
  const inPlace = inOrder(context.nodes);
  return {
    async invoke({ f, key = '', value = null }: Invocation): Promise<Completion> {
      const isRead = f === 'read';
      const body = isRead ? { type: f, key } : { type: f, key, value };
      const owner = inPlace[placeOf(key, inPlace.length)] ?? context.home;
      const whom = isSharded ? { node: owner, nodes: [owner] } : { node: context.home };
      const outcome = await askUntilCertain(requester, { body, ...whom, isRead });
      if (outcome.type !== 'ok') return outcome;
      return { type: 'ok', value: isRead ? (outcome.body['value'] ?? null) : value };
    },
    close: () => requester.close(),
  };
}
