// Connects clients to local processes that use their stdin and stdout for messages.

import { NodeError } from '../../../base/errors.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Connection, Messages } from '../../abilities/messages.ts';
import type { ClientLinks } from '../../links/client-links.ts';
import type { PipedNode } from '../piped-node.ts';
import type { Switchboard } from '../switchboard.ts';

/** `clients` is null where no fault will hit the connections of clients. */
export function createPipedMessages(
  nodeOf: (id: NodeId) => PipedNode,
  switchboard: Switchboard,
  clients: ClientLinks | null,
): Messages {
  return {
    async connect(client, id) {
      const node = nodeOf(id);
      if (node.child?.ended !== false) {
        throw new NodeError({ message: `connection refused: ${id} is down` });
      }
      const open = async (): Promise<Connection> => switchboard.open(client, node);
      return clients === null ? open() : clients.connect(client, id, open);
    },
    forgetClients: (names) => clients?.gate.forget(names),
    misspoken: () => switchboard.misspoken,
  };
}
