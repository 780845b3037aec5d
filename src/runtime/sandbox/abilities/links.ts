// Injects faults into the links of nodes that each have a sandbox.

import type { Links } from '../../abilities/links.ts';
import type { NodeLinks } from '../node-links.ts';

/** `network` is a function because the network exists only once the cluster starts. */
export function createSandboxedLinks(network: () => NodeLinks): Links {
  return {
    setLinks: (links) => network().set(links),
    dropped: (link, probe) => network().dropped(link, probe),
    linkEffects: (link, probe) => network().effects(link, probe),
    transit: (link, options) => network().transit(link, options),
    activity: () => network().activity(),
    httpCalls: () => network().httpCalls(),
    exchanges: (link, fault) => network().exchanges(link, fault),
    diagnose: () => network().diagnose(),
    clients: () => network().clients(),
  };
}
