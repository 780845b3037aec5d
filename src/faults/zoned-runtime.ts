// A cluster whose nodes are in zones: messages between them take the time that they take, in every
// runtime and whatever else faults do to the links. How long it takes is measured before anything
// begins.

import { CapabilityError } from '../base/errors.ts';
import type { LinkState, Links } from '../runtime/abilities/links.ts';
import { wrapCluster } from '../runtime/abilities/wrap-cluster.ts';
import type { Cluster, ClusterSpec, Runtime } from '../runtime/types.ts';
import { linksBetween, withSpares, type Zones } from '../system/zones.ts';
import { abilityOf } from './vocabulary/ability-of.ts';
import { linksOf } from './wanted.ts';

/** A probe that takes less shows that messages are not held up. */
const MEASURED_PART = 0.8;
const PROBE = { bytes: 64, timeoutMs: 5_000 };

/**
 * The same runtime, whose clusters have these zones; their programs are told by `options.zones`.
 */
export function inZones(runtime: Runtime, initial: Zones): Runtime {
  return {
    name: runtime.name,
    capabilities: (kind) => runtime.capabilities(kind),
    async start(spec: ClusterSpec, signal) {
      const { implementation, needs = [], options, spares = [] } = spec;
      const zones = withSpares(initial, spares);
      const { 'delay-messages': ability } = await runtime.capabilities({
        ...spec,
        ...implementation,
      });
      if (ability?.available !== true) {
        throw new CapabilityError({
          message: `zones require message delays, which the ${runtime.name} runtime does not support`,
          hint: ability?.remedy ?? 'use another --runtime',
        });
      }
      const cluster = await runtime.start(
        {
          ...spec,
          needs: [...needs, 'delay-messages'],
          options: { ...options, zones: zones.nodes },
        },
        signal,
      );
      try {
        const links = abilityOf(cluster, 'links');
        await links.setLinks(withZones([], zones));
        return apart(cluster, zones, await measure(links, initial));
      } catch (error) {
        await cluster.stop();
        throw error;
      }
    },
  };
}

/** The cluster, whose links are never faster than its zones allow. */
function apart(cluster: Cluster, zones: Zones, latencyMs: Record<string, number>): Cluster {
  const links = abilityOf(cluster, 'links');
  return wrapCluster(cluster, {
    links: { ...links, setLinks: (states) => links.setLinks(withZones(states, zones)) },
    facts: { ...cluster.facts, zoneLatencyMs: latencyMs },
    zones: zones.nodes,
  });
}

const withZones = (links: readonly LinkState[], zones: Zones): readonly LinkState[] =>
  linksOf([{ links }, { links: linksBetween(zones) }]);

/**
 * One link from each zone to each other one; throws where messages are faster than they should be.
 */
async function measure(links: Links, zones: Zones): Promise<Record<string, number>> {
  const zoneOf = (node: string): string =>
    Object.entries(zones.nodes).find(([, nodes]) => nodes.includes(node))?.[0] ?? '';
  const measured: Record<string, number> = {};
  for (const { from, to, delayMs } of linksBetween(zones)) {
    const name = `${zoneOf(from)}→${zoneOf(to)}`;
    if (name in measured) continue;
    const transit = await links.transit({ from, to }, PROBE);
    const ms = transit.kind === 'arrived' ? transit.ms : PROBE.timeoutMs;
    if (ms < MEASURED_PART * delayMs) {
      throw new CapabilityError({
        message: `a message from ${from} to ${to} took ${ms} ms, expected ${delayMs} ms`,
        hint: 'choose another --runtime; `ordeal doctor` shows what each runtime supports',
      });
    }
    measured[name] = Math.round(ms * 10) / 10;
  }
  return measured;
}
