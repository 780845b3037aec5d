// Connects clients to simulated nodes.

import type { Clock } from '../../../base/clock.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Connection, Messages } from '../../abilities/messages.ts';
import { SimConnection } from '../client-connection.ts';
import { scheduleForHarness } from '../scheduler.ts';
import type { SimLinksParts } from './links.ts';

export function createSimMessages(parts: SimLinksParts, clock: Clock): Messages {
  const { nodeOf, scheduler, network, clients } = parts;
  const open = (client: string, id: NodeId): Promise<Connection> => {
    const node = nodeOf(id);
    const port = network.port(client);
    // A connection is made in a round trip; the answer is what the node is when the request gets
    // there.
    return new Promise((resolve, reject) => {
      scheduleForHarness(scheduler, 2 * port.latencyNs(), () => {
        if (node.life !== null) resolve(new SimConnection(port, node, node.life, clock));
        else reject(node.refusal);
      });
    });
  };
  return {
    connect(client, id) {
      if (clients === null) return open(client, id);
      return clients.connect(client, id, () => open(client, id));
    },
    forgetClients(names, idleSince) {
      network.forgetClients(names, idleSince);
      clients?.gate.forget(names);
    },
  };
}
