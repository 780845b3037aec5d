// Describes the network of a cluster that did not start. To a service, a blocked bridge, a missing
// relay route and a hung server all look like a connection timeout.

import { messageOf } from '../../base/errors.ts';
import { clip } from '../../base/text.ts';
import type { Links } from '../abilities/links.ts';
import type { PortMirror } from './port-mirror.ts';
import { PROBE_PORT } from './prober.ts';

/** Long enough for TCP to repeat a lost SYN twice. */
const PROBE = { bytes: 1, timeoutMs: 5_000 };
/** The error must stay readable in a stack of many services. */
const CLAUSE_LENGTH_MAX = 300;

/** Every node of `mirror` must answer probes. */
export async function diagnoseLinks(
  mirror: Pick<PortMirror, 'listening' | 'refresh'>,
  transit: Links['transit'],
): Promise<readonly string[]> {
  const nodes = [...mirror.listening.keys()].sort();
  if (nodes.length < 2) return [];
  const ports = nodes.flatMap((node) =>
    (mirror.listening.get(node) ?? [])
      .filter((port) => port !== PROBE_PORT)
      .map((port) => `${node}:${port}`),
  );
  const links = nodes.flatMap((from) =>
    nodes.filter((to) => to !== from).map((to) => ({ from, to })),
  );
  const probes = links.map(async (link) => {
    const result = await transit(link, PROBE).then(({ kind }) => kind, messageOf);
    return result === 'arrived' ? [] : [`${link.from} → ${link.to} (${result})`];
  });
  const failures = await mirror.refresh().then(
    () => [],
    (error: unknown) => [`Ordeal could not update its relay: ${messageOf(error)}`],
  );
  const failed = (await Promise.all(probes)).flat();
  return [
    ...failures,
    `open ports: ${ports.join(', ') || 'none'}`,
    failed.length === 0
      ? 'test connections between all services work'
      : `${failed.length} of ${links.length} test connections failed: ${failed.join(', ')}`,
  ].map((clause) => clip(clause, CLAUSE_LENGTH_MAX));
}
