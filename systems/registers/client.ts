// A client of registers that any node serves: asks its home node, and others where that cannot
// answer.

import type {
  Client,
  ClientContext,
  Completion,
  Invocation,
  MessagingContext,
} from '../../src/system/system.ts';
import { askUntilCertain } from '../wire/asking.ts';
import { Requester } from '../wire/requester.ts';

/** `changes` tells of each operation that there is whether it changes anything. */
export function openingRegisterClients(
  changes: Readonly<Record<string, boolean>>,
): (context: ClientContext) => Promise<Client> {
  return async (context: MessagingContext) => {
    const requester = await Requester.open(context);
    return {
      async invoke({ f, key, value = null }: Invocation): Promise<Completion> {
        const isChange = changes[f];
        if (isChange === undefined) {
          return { type: 'fail', error: { code: 'not-offered', text: `quorums cannot ${f}` } };
        }
        const body = { type: f, ...(key !== undefined && { key }), ...(isChange && { value }) };
        const asked = { body, node: context.home, isRead: !isChange };
        const outcome = await askUntilCertain(requester, asked);
        if (outcome.type !== 'ok') return outcome;
        return { type: 'ok', value: outcome.body['value'] ?? (isChange ? value : null) };
      },
      close: () => requester.close(),
    };
  };
}
