// The networks of a project. A run has one fresh network in place of all of them, and never attaches
// to an existing one.

import { BlockList, isIPv4 } from 'node:net';
import type { ComposeValue } from '../files/compose-value.ts';
import { longForm } from '../files/merge.ts';
import type { ComposeContext, ComposeService } from '../types.ts';
import { checkKeys, NESTED_LEFT_OUT, noteIgnored } from './fields.ts';
import { HOST_NETWORK } from './isolation.ts';

export interface NetworkNames {
  readonly aliases: readonly string[];
  readonly fixedAddresses: readonly string[];
}

/** The names of a service that is left out. Its fields are not validated, so this never throws. */
export function hostNamesOf(service: ComposeValue): readonly string[] {
  const networks = [...(service.field('networks')?.entries.values() ?? [])];
  const aliases = networks.flatMap((network) => network.field('aliases')?.oneOrMore() ?? []);
  const others = [service.field('container_name'), service.field('hostname'), ...aliases];
  return [service.key, ...others.flatMap((name) => name?.scalar?.text ?? [])];
}

export function readNetworks(
  service: ComposeValue,
  { tree, findings }: ComposeContext,
): NetworkNames {
  const attached = attachmentsOf(service);
  for (const at of attached) {
    checkKeys(at, ['aliases', 'ipv4_address', 'mac_address'], NESTED_LEFT_OUT['networks.NAME']);
    const network = tree.field('networks')?.field(at.key);
    const name = network?.field('name') ?? network?.field('external')?.field('name');
    const isHost =
      network?.field('driver')?.text() === 'host' ||
      (isExternal(network) && (name?.text() ?? at.key) === 'host');
    if (isHost) findings.refuse(service.key, at.atKey, HOST_NETWORK);
  }
  return {
    aliases: findings.each(attached, (at) =>
      (at.field('aliases')?.items() ?? []).map((alias) => alias.text()),
    ),
    fixedAddresses: findings.each(attached, (at) => {
      const address = at.field('ipv4_address');
      if (address === null) return [];
      if (isIPv4(address.text())) return [address.text()];
      throw address.invalid('an IPv4 address');
    }),
  };
}

/** The subnets that hold fixed addresses. Notes what else the networks say. */
export function subnetsOf(
  services: readonly ComposeService[],
  { tree, findings }: ComposeContext,
): readonly string[] {
  const networks = tree.field('networks')?.fields() ?? [];
  const owners = new Map<string, string>();
  const subnets = findings.each(services, ({ name, at, replicas, fixedAddresses = [] }) =>
    attachmentsOf(at).flatMap((attachment) => {
      const value = attachment.field('ipv4_address');
      if (value === null || !fixedAddresses.includes(value.text())) return [];
      const address = value.text();
      const owner = owners.get(address) ?? name;
      if (owner !== name) throw value.problem(`${name} has the same address as ${owner}`);
      if (replicas > 1)
        throw value.problem(`the ${replicas} replicas of ${name} cannot share one address`);
      owners.set(address, name);
      const declared = declaredSubnets(tree.field('networks')?.field(attachment.key));
      // The subnet of an external network is not in the file.
      if (declared.length === 0) return [address.replace(/\d+$/, '0/24')];
      const subnet = declared.find((each) => isInSubnet(address, each));
      if (subnet === undefined) throw value.invalid(`an address in ${declared.join(' or ')}`);
      return [subnet];
    }),
  );
  for (const [index, [name, network]] of networks.entries()) {
    if (index === 1)
      findings.note(network, 'all services share one network in a test, and reach each other');
    if (isExternal(network) || network.field('name') !== null) {
      findings.note(network, `the network ${name} is replaced by a fresh one for each run`);
    }
    noteIgnored(network, NESTED_LEFT_OUT['top-level networks']);
    const driver = network.field('driver');
    if (driver !== null && driver.text() !== 'bridge')
      findings.note(driver, 'the network driver is ignored: each run has its own bridge');
    if (declaredSubnets(network).some((subnet) => !subnets.includes(subnet))) {
      findings.note(
        network,
        `the subnet of ${name} is ignored: no service has a fixed address in it`,
      );
    }
  }
  return [...new Set(subnets)];
}

/** Notes aliases that separate networks keep apart, and that one shared network makes ambiguous. */
export function noteMergedAliases(
  services: readonly ComposeService[],
  { findings }: ComposeContext,
): void {
  const uses = services.flatMap(({ name, at }) =>
    attachmentsOf(at).flatMap((network) =>
      (network.field('aliases')?.items() ?? []).map((alias) => ({
        name,
        network: network.key,
        alias,
      })),
    ),
  );
  for (const { name, network, alias } of uses) {
    const first = uses.find((use) => use.alias.text() === alias.text());
    if (first === undefined || first.name === name || first.network === network) continue;
    findings.note(
      alias,
      `the alias ${alias.written} refers to both ${first.name} and ${name}, because their networks are merged`,
    );
  }
}

/** `external: true`, or the older `external: { name: … }`. */
export function isExternal(resource: ComposeValue | null | undefined): boolean {
  const external = resource?.field('external') ?? null;
  return external !== null && (external.isMap || external.flag());
}

export function attachmentsOf(service: ComposeValue): readonly ComposeValue[] {
  const networks = service.field('networks');
  return networks === null
    ? []
    : longForm(networks, 'networks')
        .fields()
        .map(([, at]) => at);
}

function declaredSubnets(network: ComposeValue | null | undefined): readonly string[] {
  return (network?.field('ipam')?.field('config')?.items() ?? []).flatMap((config) => {
    const subnet = config.field('subnet');
    if (subnet === null || subnet.text().includes(':')) return [];
    const [, address = ''] = /^(.*)\/(?:[12]?\d|3[0-2])$/.exec(subnet.text()) ?? [];
    if (isIPv4(address)) return [subnet.text()];
    throw subnet.invalid('a subnet such as 172.20.0.0/24');
  });
}

function isInSubnet(address: string, subnet: string): boolean {
  const [first = '', bits] = subnet.split('/');
  const list = new BlockList();
  list.addSubnet(first, Number(bits));
  return list.check(address);
}
