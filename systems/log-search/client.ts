// A client of log-search: a line goes to the agent of its source, a deletion to the shard that has
// it, and a search to any node.

import type { JsonObject } from '../../src/base/json.ts';
import type { Client, Completion, Invocation, MessagingContext } from '../../src/system/system.ts';
import { type Asked, askUntilCertain } from '../wire/asking.ts';
import { Requester } from '../wire/requester.ts';
import { agentOf, shardOf } from './roles.ts';

export async function openLogSearchClient(context: MessagingContext): Promise<Client> {
  const requester = await Requester.open(context);
  return {
    async invoke(invocation: Invocation): Promise<Completion> {
      const outcome = await askUntilCertain(requester, questionOf(invocation, context));
      if (outcome.type !== 'ok') return outcome;
      return { type: 'ok', value: outcome.body['lines'] ?? invocation.value ?? null };
    },
    close: () => requester.close(),
  };
}

function questionOf(
  { f, key = '', value = null }: Invocation,
  { home, nodes, process }: MessagingContext,
): Asked {
  // Searches ignore case, so half of the clients use capitals.
  const word = process % 2 === 0 ? key : key.toUpperCase();
  if (f === 'search') return { body: { type: f, word }, node: home, isRead: true };
  const { source: name, id = null } = (value ?? {}) as JsonObject;
  const source = String(name);
  const text = `${key}: line ${id} of ${source}`;
  const node = f === 'log' ? agentOf(source, nodes) : shardOf(source, nodes);
  return { body: { type: f, source, id, text }, node, nodes: [node], isRead: false };
}
