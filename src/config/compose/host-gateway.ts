// Services that reach each other through the host's published ports, as in `host.docker.internal:27018`.
// A run has an address that stands in for the host. It has those ports, and no others.

import type { PublishedPort } from '../../runtime/implementation.ts';
import type { ComposeValue } from './files/compose-value.ts';
import { viewOf } from './recognize/service-view.ts';
import { withSettings } from './service/container.ts';
import { hostEntriesOf } from './service/isolation.ts';
import type { ComposeContext, ComposeService } from './types.ts';

/** Docker Desktop resolves it without `extra_hosts`. */
const HOST_NAME = 'host.docker.internal';

/** Changes nothing unless a service uses a name for the host. */
export function withHostGateway(
  services: readonly ComposeService[],
  { findings }: ComposeContext,
): readonly ComposeService[] {
  const entries = services.flatMap((service) => {
    const found: { service: ComposeService; at: ComposeValue; name: string }[] = [];
    findings.attempt(() =>
      hostEntriesOf(service.at, (at, name) => found.push({ service, at, name })),
    );
    return found;
  });
  const published = new Map(services.map((service) => [service, publishedBy(service.at)]));
  if (published.values().every(({ length }) => length === 0)) {
    for (const { service, at } of entries)
      findings.refuse(
        service.name,
        at,
        'host-gateway points it at the host, whose state outlives a run',
      );
    return services;
  }
  const ports = new Set([...published.values()].flat().map(({ port }) => String(port)));
  const naming = services.filter((service) => textOf(service).includes(HOST_NAME));
  // Without a published port, the name means something else on the host, such as a debugger.
  const user = naming.find((service) =>
    textOf(service)
      .split(/\D+/)
      .some((each) => ports.has(each)),
  );
  const at = entries[0]?.at ?? user?.at.atKey;
  if (at === undefined) {
    const text = `${HOST_NAME} does not resolve in a run; to reach the published ports, add extra_hosts: ["${HOST_NAME}:host-gateway"]`;
    for (const service of naming) findings.note(service.at.atKey, text);
    return services;
  }
  findings.note(
    at,
    `${entries[0]?.name ?? HOST_NAME} leads only to the ports that these services publish, and not to the host`,
  );
  return services.map((service) => {
    const own = entries.flatMap((entry) => (entry.service === service ? entry.name : []));
    const publishedPorts = published.get(service) ?? [];
    return withSettings(
      { ...service, publishedPorts },
      { hostGatewayNames: [...new Set([HOST_NAME, ...own])] },
    );
  });
}

function textOf(service: ComposeService): string {
  const { settings, healthcheck } = viewOf(service);
  return `${settings}\n${healthcheck}`;
}

/** A range of host ports for one container port has one for each replica. */
export function publishedByReplica(
  { publishedPorts = [], replicas }: ComposeService,
  index: number,
): readonly PublishedPort[] {
  const byTarget = Map.groupBy(publishedPorts, ({ target, protocol }) => `${target}/${protocol}`);
  return replicas === 1
    ? publishedPorts
    : [...byTarget.values()].flatMap((all) => all[index] ?? []);
}

/** `readPorts` reports invalid entries. */
function publishedBy(service: ComposeValue): readonly PublishedPort[] {
  const list = service.field('ports');
  return (list?.isList ? list.items() : []).flatMap((at) => {
    const part = (name: string): string => at.field(name)?.scalar?.text ?? '';
    const text = at.isMap
      ? `${part('published')}:${part('target')}/${part('protocol') || 'tcp'}`
      : (at.scalar?.text ?? '');
    const [, hostRange, targetRange, suffix = 'tcp'] =
      /(?:^|:)([\d-]+):([\d-]+)(?:\/(tcp|udp))?$/i.exec(text) ?? [];
    const targets = portsIn(targetRange);
    const protocol = suffix.toLowerCase() === 'udp' ? 'udp' : 'tcp';
    return portsIn(hostRange).flatMap((port, index): PublishedPort | [] => {
      const target = targets[targets.length === 1 ? 0 : index];
      return target === undefined ? [] : { port, target, protocol };
    });
  });
}

function portsIn(range = ''): readonly number[] {
  const [first = 0, last = first] = range.split('-').map(Number);
  if (!(first >= 1 && last <= 65_535)) return [];
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}
