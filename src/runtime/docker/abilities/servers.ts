// The abilities of containers that run ordinary servers.

import type { Clock } from '../../../base/clock.ts';
import { assert } from '../../../base/errors.ts';
import type { NodeId } from '../../../node/types.ts';
import { createServerClocks } from '../../clocks/server-clocks.ts';
import type { NodeEvents } from '../../observation/node-events.ts';
import { createLogObservation } from '../../sandbox/abilities/observation.ts';
import { createSandboxedServers } from '../../sandbox/abilities/servers.ts';
import type { ClientForwards } from '../../sandbox/client-forwards.ts';
import type { ClusterAbilities } from '../../types.ts';
import type { ClusterNode } from '../nodes/cluster-node.ts';
import { ServerNode } from '../nodes/server-node.ts';

/** `clients` is null where no fault will hit the connections of clients. */
export function createServerAbilities(
  nodeOf: (id: NodeId) => ClusterNode,
  clients: ClientForwards | null,
  events: NodeEvents,
  relocate: (id: NodeId) => Promise<void>,
  time: { readonly clock: Clock; readonly wallMs: () => number },
): Pick<ClusterAbilities, 'servers' | 'clocks' | 'observation'> {
  const serverOf = (id: NodeId): ServerNode => {
    const node = nodeOf(id);
    assert(node instanceof ServerNode, `${id} is a server`);
    return node;
  };
  const servers = createSandboxedServers(serverOf, clients);
  return {
    servers: {
      ...servers,
      relocate,
      async endpoint(client, id, port) {
        const server = serverOf(id);
        await server.sandbox.catchUp(server.address(port));
        return await servers.endpoint(client, id, port);
      },
      async isListening(id, port, timeoutMs) {
        const server = serverOf(id);
        const address = server.address(port);
        const isListening = await server.sandbox.isListeningBehind(address, timeoutMs);
        if (isListening) await clients?.catchUp(id, address);
        return isListening;
      },
    },
    clocks: createServerClocks((id) => serverOf(id).sidecars, time.clock, time.wallMs),
    observation: {
      ...createLogObservation(events),
      metrics: (id) => serverOf(id).metrics(),
    },
  };
}
