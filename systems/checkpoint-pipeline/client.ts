// A client of checkpoint-pipeline: puts elements in at the first node, and takes them
// out at the last.

import type { Client, Completion, Invocation, MessagingContext } from '../../src/system/system.ts';
import { type Asked, askUntilCertain } from '../wire/asking.ts';
import { inOrder } from '../wire/node-order.ts';
import { Requester } from '../wire/requester.ts';

export async function openPipelineClient(context: MessagingContext): Promise<Client> {
  const nodes = inOrder(context.nodes);
  const [source = '', sink = ''] = [nodes.at(0), nodes.at(-1)];
  const requester = await Requester.open(context, { backOffFirstMs: 20, backOffMaxMs: 200 });
  const ask = (node: string, asked: Omit<Asked, 'node' | 'nodes'>, deadline: number) =>
    askUntilCertain(requester, { ...asked, node, nodes: [node] }, deadline);
  return {
    async invoke({ f, key = '', value = null }: Invocation): Promise<Completion> {
      const deadline = requester.deadline();
      if (f === 'enqueue') {
        const body = { type: 'enqueue', key, value };
        const outcome = await ask(source, { body, isRead: false }, deadline);
        return outcome.type === 'ok' ? { type: 'ok', value } : outcome;
      }
      const position = await ask(source, { body: { type: 'position' }, isRead: true }, deadline);
      if (position.type !== 'ok') return position;
      const after = position.body['position'] ?? 0;
      const body = { type: 'dequeue', key, after };
      const outcome = await ask(sink, { body, isRead: false }, deadline);
      return outcome.type === 'ok' ? { type: 'ok', value: outcome.body['value'] ?? null } : outcome;
    },
    close: () => requester.close(),
  };
}
