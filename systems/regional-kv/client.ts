// A client of regional-kv: one client of the store for each group of nodes, and each key goes to
// that which has it.

import { extended } from '../../src/base/json.ts';
import type { Connection } from '../../src/runtime/types.ts';
import type { Client, MessagingContext } from '../../src/system/system.ts';
import { openKvClient } from '../kv/client.ts';
import { type Places, placeOf } from './zones.ts';

export async function openRegionalKvClient(context: MessagingContext): Promise<Client> {
  const places = await askPlaces(context);
  const clients = new Map<string, Promise<Client>>();
  const clientOf = (place: string): Promise<Client> => {
    const known = clients.get(place);
    if (known !== undefined) return known;
    const opening = openKvClient(contextOf(context, place, places[place] ?? []));
    clients.set(place, opening);
    // Whoever comes next tries anew.
    opening.catch(() => clients.delete(place));
    return opening;
  };
  return {
    async invoke(invocation) {
      const place = placeOf(invocation.key ?? '', places);
      const client = await clientOf(place).catch(() => null);
      if (client !== null) return client.invoke(invocation);
      return { type: 'fail', error: { code: 'unreachable', text: `no node of ${place} answers` } };
    },
    close() {
      for (const opening of clients.values()) {
        opening.then(
          (client) => client.close(),
          () => undefined,
        );
      }
    },
  };
}

async function askPlaces({ home, nodes, timeoutMs, connect }: MessagingContext): Promise<Places> {
  for (const node of [home, ...nodes.filter((other) => other !== home)]) {
    const connection = await connect(node).catch(() => null);
    const reply = await connection?.request({ type: 'places' }, timeoutMs / nodes.length);
    connection?.close();
    if (reply?.kind === 'reply') return reply.body['places'] as Places;
  }
  throw new Error('no node says who belongs to which zone');
}

/** The same world, of these nodes only. */
function contextOf(
  context: MessagingContext,
  group: string,
  nodes: readonly string[],
): MessagingContext {
  const { process, home, clock, random, timeoutMs } = context;
  const near = nodes.includes(home) ? home : (nodes[process % nodes.length] ?? home);
  return {
    ...{ process, clock, timeoutMs, nodes, home: near },
    random: random.fork(group),
    async connect(node): Promise<Connection> {
      const connection = await context.connect(node);
      return {
        node,
        request: (body, limitMs) => connection.request(extended(body, { group }), limitMs),
        close: () => connection.close(),
      };
    },
  };
}
