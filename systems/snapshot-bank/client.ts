// A client of snapshot-bank. Transfers go to the node that has the account which pays, reads to
// any.

import type { JsonObject } from '../../src/base/json.ts';
import type { Client, Completion, Invocation, MessagingContext } from '../../src/system/system.ts';
import { ownerOf } from '../commit/shards.ts';
import { askUntilCertain } from '../wire/asking.ts';
import { inOrder } from '../wire/node-order.ts';
import { Requester } from '../wire/requester.ts';

export async function openBankClient(context: MessagingContext): Promise<Client> {
  const requester = await Requester.open(context);
  const nodes = inOrder(context.nodes);
  const transfer = async (asked: JsonObject): Promise<Completion> => {
    const node = ownerOf(String(asked['from']), nodes);
    const body = { ...asked, type: 'transfer', owner: ownerOf(String(asked['to']), nodes) };
    const outcome = await askUntilCertain(requester, { body, node, nodes: [node], isRead: false });
    return outcome.type === 'ok' ? { type: 'ok', value: asked } : outcome;
  };
  const read = async ({ accounts, opening }: JsonObject): Promise<Completion> => {
    const asked = { body: { type: 'read' }, node: context.home, isRead: true };
    const outcome = await askUntilCertain(requester, asked);
    if (outcome.type !== 'ok') return outcome;
    const cut = outcome.body['cut'] as JsonObject;
    const names = (accounts as readonly string[]).map(String);
    const balance = (name: string): number => Number(opening ?? 0) + Number(cut[name] ?? 0);
    return { type: 'ok', value: Object.fromEntries(names.map((name) => [name, balance(name)])) };
  };
  return {
    async invoke({ f, value }: Invocation): Promise<Completion> {
      const asked = (value ?? {}) as JsonObject;
      if (f === 'transfer') return transfer(asked);
      if (f === 'read') return read(asked);
      throw new Error(`the bank has no operation ${f}`);
    },
    close: () => requester.close(),
  };
}
