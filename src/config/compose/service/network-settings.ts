// The DNS settings and MAC addresses of services. Whether they apply depends on the other services.

import type { ContainerSettings } from '../../../runtime/implementation.ts';
import type { ComposeValue } from '../files/compose-value.ts';
import type { ComposeContext, ComposeService } from '../types.ts';
import { withSettings } from './container.ts';
import { attachmentsOf } from './networks.ts';

const MAC_ADDRESS = /^([\da-f]{2}([:-][\da-f]{2}){5}|[\da-f]{4}(\.[\da-f]{4}){2})$/i;

export function withNetworkSettings(
  services: readonly ComposeService[],
  { findings }: ComposeContext,
): readonly ComposeService[] {
  const addresses = services.flatMap(({ fixedAddresses = [] }) => fixedAddresses);
  const macAddresses = new Set<string>();
  return services.map((service) =>
    withSettings(service, {
      ...findings.attempt(() => readResolver(service.at, addresses)),
      ...findings.attempt(() => readMacAddress(service, macAddresses)),
    }),
  );
}

/**
 * A run cannot reach outside name servers, so search domains and options for them would only add
 * queries that time out. `withImplicitNames` applies search domains to the project's own names.
 */
function readResolver(
  service: ComposeValue,
  addresses: readonly string[],
): Pick<ContainerSettings, 'resolver'> {
  const { findings } = service.parts.origin;
  const servers = (service.field('dns')?.oneOrMore() ?? []).flatMap((at) => {
    if (addresses.includes(at.text())) return [at.text()];
    findings.note(at, 'this dns server is ignored: it is not the ipv4_address of a service');
    return [];
  });
  const texts = (name: string): readonly string[] =>
    (service.field(name)?.oneOrMore() ?? []).flatMap((at) => at.text() || []);
  if (servers.length > 0)
    return { resolver: { servers, search: texts('dns_search'), options: texts('dns_opt') } };
  const options = service.field('dns_opt');
  if (options !== null)
    findings.note(options, 'dns_opt is ignored: dns names no server of the project');
  return {};
}

/** Adds the address to `taken`. */
function readMacAddress(
  { at: service, replicas }: ComposeService,
  taken: Set<string>,
): Pick<ContainerSettings, 'macAddress'> {
  const { findings } = service.parts.origin;
  const [at, ...others] = [...attachmentsOf(service), service]
    .flatMap((owner) => owner.field('mac_address') ?? [])
    .filter((address) => address.text() !== '');
  if (at === undefined) return {};
  if (!MAC_ADDRESS.test(at.text())) throw at.invalid('an address such as 02:42:ac:11:00:02');
  for (const other of others)
    findings.note(other, 'this mac_address is ignored: each service has one interface');
  const macAddress = at
    .text()
    .toLowerCase()
    .replace(/\W/g, '')
    .replace(/..(?!$)/g, '$&:');
  if (replicas > 1 || taken.has(macAddress)) {
    findings.note(at, "mac_address is ignored: two containers in the run's network would have it");
    return {};
  }
  taken.add(macAddress);
  return { macAddress };
}
