// Injects faults into simulated links, between nodes and between clients and nodes.

import type { Links } from '../../abilities/links.ts';
import type { Link } from '../../faults.ts';
import { ClientLinks } from '../../links/client-links.ts';
import type { SimLink } from '../link.ts';
import type { SimNetwork } from '../network.ts';
import type { Scheduler } from '../scheduler.ts';
import type { NodeOf } from '../sim-node.ts';

/** Harmless messages that a probe of a client's link sends. */
const CLIENT_PROBES = 20;

export interface SimLinksParts {
  readonly nodeOf: NodeOf;
  readonly scheduler: Scheduler;
  readonly network: SimNetwork;
  /** Null where no fault will hit the connections of clients. */
  readonly clients: ClientLinks | null;
}

export function createSimLinks({ nodeOf, scheduler, network, clients }: SimLinksParts): Links {
  const probed = (link: Link, probe: boolean): SimLink => {
    const sender = nodeOf(link.from);
    const simLink = network.link(link);
    if (probe && sender.state().status === 'running') simLink.probe();
    return simLink;
  };
  return {
    async setLinks(links) {
      scheduler.noteCall();
      network.setLinks(links);
      clients?.setLinks(links);
    },
    async dropped(link, probe) {
      if (ClientLinks.owns(link))
        return clients?.gate.dropped(link, probe ? CLIENT_PROBES : 0) ?? 0;
      return probed(link, probe).dropped;
    },
    async linkEffects(link, probe) {
      if (ClientLinks.owns(link)) {
        const effects = clients?.gate.effects(link, probe ? CLIENT_PROBES : 0);
        return effects ?? { duplicated: 0, reordered: 0 };
      }
      const { duplicated, reordered } = probed(link, probe);
      return { duplicated, reordered };
    },
    async transit(link, options) {
      scheduler.noteCall();
      if (ClientLinks.owns(link)) {
        return (await clients?.gate.transit(link, options)) ?? { kind: 'late' };
      }
      return network.link(link).transit(options);
    },
    clients: () => clients?.list() ?? [],
  };
}
