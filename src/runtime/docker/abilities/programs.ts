// The abilities of containers that run Ordeal's node host.

import { assert } from '../../../base/errors.ts';
import type { NodeId } from '../../../node/types.ts';
import type { ClientLinks } from '../../links/client-links.ts';
import type { NodeEvents } from '../../observation/node-events.ts';
import { createLogObservation } from '../../sandbox/abilities/observation.ts';
import type { ClusterAbilities } from '../../types.ts';
import type { ClusterNode } from '../nodes/cluster-node.ts';
import { ProgramNode } from '../nodes/program-node.ts';

/** `clients` is null where no fault will hit the connections of clients. */
export function createProgramAbilities(
  nodeOf: (id: NodeId) => ClusterNode,
  clients: ClientLinks | null,
  events: NodeEvents,
): Pick<ClusterAbilities, 'messages' | 'clocks' | 'observation'> {
  const programOf = (id: NodeId): ProgramNode => {
    const node = nodeOf(id);
    assert(node instanceof ProgramNode, `${id} runs a program`);
    return node;
  };
  return {
    messages: {
      connect(client, id) {
        const program = programOf(id);
        if (clients === null) return program.connect(client);
        return clients.connect(client, id, () => program.connect(client));
      },
      forgetClients: (names) => clients?.gate.forget(names),
    },
    clocks: {
      setClock: (id, state) => programOf(id).setClock(state),
      clockOffset: (id) => programOf(id).clockOffset(),
    },
    observation: {
      ...createLogObservation(events),
      metrics: (id) => programOf(id).metrics(),
      readStored: (id, name) => programOf(id).readStored(name),
    },
  };
}
