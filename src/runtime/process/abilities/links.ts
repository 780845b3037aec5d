// Injects link faults in the router, through which all messages of local processes pass.

import type { Links } from '../../abilities/links.ts';
import type { Link } from '../../faults.ts';
import { ClientLinks } from '../../links/client-links.ts';
import type { LinkGate } from '../../links/link-gate.ts';
import type { Router } from '../router.ts';

/** Harmless messages that a probe sends down a link. */
const PROBE_MESSAGES = 20;

/** `clients` is null where no fault will hit the connections of clients. */
export function createRoutedLinks(router: Router, clients: ClientLinks | null): Links {
  let hasCut = false;
  const gateOf = (link: Link): LinkGate =>
    (ClientLinks.owns(link) ? clients?.gate : undefined) ?? router.gate;
  return {
    async setLinks(links) {
      hasCut ||= links.some(({ cut }) => cut);
      router.gate.setLinks(links.filter((link) => !ClientLinks.owns(link)));
      clients?.setLinks(links);
    },
    dropped: async (link, probe) => gateOf(link).dropped(link, probe ? PROBE_MESSAGES : 0),
    linkEffects: async (link, probe) => gateOf(link).effects(link, probe ? PROBE_MESSAGES : 0),
    transit: (link, options) => gateOf(link).transit(link, options),
    clients: () => clients?.list() ?? [],
    messagesCut: () => (hasCut ? router.cut : null),
  };
}
