// A client of three-phase-commit. A transaction that was aborted is tried again for as long as
// there is time; one whose answer is missing may have been committed, and is left alone.

import type { JsonObject } from '../../src/base/json.ts';
import type { Client, Completion, Invocation, MessagingContext } from '../../src/system/system.ts';
import { inspect } from '../commit/inspection.ts';
import { ownerOf } from '../commit/shards.ts';
import { askUntilCertain } from '../wire/asking.ts';
import { inOrder } from '../wire/node-order.ts';
import { Requester } from '../wire/requester.ts';

export async function openThreePhaseCommitClient(context: MessagingContext): Promise<Client> {
  const requester = await Requester.open(context, { backOffFirstMs: 5, backOffMaxMs: 100 });
  return {
    async invoke({ f, value }: Invocation): Promise<Completion> {
      const asked = (value ?? {}) as JsonObject;
      if (f === 'inspect') {
        const participant = String(asked['participant']);
        const node = ownerOf(participant, inOrder(context.nodes));
        return inspect(requester, participant, { node, body: { type: 'inspect', participant } });
      }
      const isRead = f === 'read';
      const body = { ...asked, type: 'transact' };
      const outcome = await askUntilCertain(requester, { body, node: context.home, isRead });
      if (outcome.type !== 'ok') return outcome;
      return { type: 'ok', value: isRead ? (outcome.body['value'] ?? {}) : asked };
    },
    close: () => requester.close(),
  };
}
