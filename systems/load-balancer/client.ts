// A client of load-balancer: any node takes its requests; what concerns one node is asked of that.

import type { Client, Completion, Invocation, MessagingContext } from '../../src/system/system.ts';
import { askUntilCertain, type Outcome } from '../wire/asking.ts';
import { inOrder } from '../wire/node-order.ts';
import { Requester } from '../wire/requester.ts';

export async function openBalancerClient(context: MessagingContext): Promise<Client> {
  const requester = await Requester.open(context);
  const all = inOrder(context.nodes);
  /** Says which changes it knows of, so that no later one is undone. */
  const change = async (f: string, node: string): Promise<Outcome> => {
    const [nodes, deadline] = [[node], requester.deadline()];
    const asked = { body: { type: 'changes' }, node, nodes, isRead: true };
    const known = await askUntilCertain(requester, asked, deadline);
    if (known.type !== 'ok') return known;
    const body = { type: f, value: known.body['value'] ?? null };
    return askUntilCertain(requester, { body, node, nodes, isRead: false }, deadline);
  };
  return {
    async invoke({ f, value = null }: Invocation): Promise<Completion> {
      const drawn = all[Number(value) % all.length] ?? context.home;
      const body = { type: f, value };
      const outcome =
        f === 'drain' || f === 'restore'
          ? await change(f, drawn)
          : await askUntilCertain(requester, { body, node: context.home, isRead: true });
      if (outcome.type !== 'ok') return outcome;
      return { type: 'ok', value: outcome.body['value'] ?? null };
    },
    close: () => requester.close(),
  };
}
