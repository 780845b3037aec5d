// Fixed addresses and subnets of a definition. They exist only inside the sandboxes: the run keeps
// its own network, and each sandbox translates addresses as packets enter and leave. So the subnets
// may be in use on this machine or by another run, and fault rules, which match the addresses of
// the run's network, also match the traffic to a fixed address.

import type { AddressedMember, AddressPlan } from '../../deployment/address-plan.ts';
import { INBOUND_CHAIN } from '../../sandbox/inbound-addresses.ts';
import { PROBE_PORT } from '../../sandbox/prober.ts';
import { contains, type Subnet } from '../../sandbox/subnet.ts';

const DEVICE = 'eth0';

/** The ranges that sandboxes keep for fixed addresses; empty where nothing is translated. */
export function fixedRanges(
  subnets: readonly string[],
  fixedAddresses: readonly string[],
): readonly string[] {
  const outside = fixedAddresses.filter((one) => !subnets.some((subnet) => contains(subnet, one)));
  return [...subnets, ...outside.map((address) => `${address}/32`)];
}

/**
 * Entries for the `/etc/hosts` of a member, so that a name resolves to the address from which its
 * owner's packets arrive. Names that several members share are left to the engine's DNS. Its
 * names for the host follow, unless a member has taken them.
 */
export function fixedHosts(plan: AddressPlan, own: AddressedMember): readonly string[] {
  const isUnique = (name: string): boolean =>
    plan.members.filter(({ names }) => names.includes(name)).length === 1;
  return [
    ...othersOf(plan, own).flatMap((other) =>
      other.names.filter(isUnique).map((name) => `${name}:${seenAs(plan, own, other)}`),
    ),
    ...(own.hostGatewayNames ?? [])
      .filter((name) => !plan.members.some(({ names }) => names.includes(name)))
      .map((name) => `${name}:${plan.hostGateway}`),
  ];
}

/** Input of `ip -batch -`: the member's own addresses, and the source of what it sends. */
export function addressCommands(plan: AddressPlan, own: AddressedMember, network: Subnet): string {
  const [source] = own.fixedAddresses;
  if (source === undefined) return '';
  const prefixOf = (address: string): string =>
    plan.subnets.find((subnet) => contains(subnet, address))?.split('/')[1] ?? '32';
  return [
    ...own.fixedAddresses.map(
      (address) => `address add ${address}/${prefixOf(address)} dev ${DEVICE} noprefixroute`,
    ),
    // A UDP server on all addresses must answer from the address that its requests are sent to.
    `route replace ${network.cidr} dev ${DEVICE} src ${source}`,
    `route replace default via ${network.gateway} dev ${DEVICE} src ${source}`,
    '',
  ].join('\n');
}

/**
 * Input of `iptables-restore --noflush`. The kernel rewrites a destination before the chains of
 * faults see an outgoing packet, and a source after they have seen an incoming one.
 */
export function translationRules(plan: AddressPlan, own: AddressedMember): string {
  const others = othersOf(plan, own);
  const [first] = own.fixedAddresses;
  const inbound = [
    `:${INBOUND_CHAIN} - [0:0]`,
    `-A ${INBOUND_CHAIN} -j DNAT --to-destination ${first}`,
    `-A PREROUTING -d ${own.address} -j ${INBOUND_CHAIN}`,
    `-A OUTPUT -d ${own.address} -j ${INBOUND_CHAIN}`,
    `-A POSTROUTING -o ${DEVICE} -j SNAT --to-source ${own.address}`,
  ];
  const all = plan.members.flatMap(({ fixedAddresses }) => fixedAddresses);
  return [
    '*nat',
    ...(first === undefined ? [] : inbound),
    // Probes are counted by their sender's address in the run's network.
    `-A INPUT -p udp --dport ${PROBE_PORT} -j ACCEPT`,
    ...others.flatMap((other) => [
      `-A OUTPUT -d ${other.fixedAddresses.join()} -j DNAT --to-destination ${other.address}`,
      `-A INPUT -s ${other.address} -j SNAT --to-source ${seenAs(plan, own, other)}`,
    ]),
    'COMMIT',
    '*filter',
    // An untranslated packet would get past faults, or reach the user's network of that subnet.
    ...fixedRanges(plan.subnets, all).flatMap((range) => [
      `-A OUTPUT -o ${DEVICE} -d ${range} -j DROP`,
      `-A INPUT -i ${DEVICE} -s ${range} -j DROP`,
    ]),
    'COMMIT',
    '',
  ].join('\n');
}

function othersOf({ members }: AddressPlan, own: AddressedMember): readonly AddressedMember[] {
  return members.filter(({ id, fixedAddresses }) => id !== own.id && fixedAddresses.length > 0);
}

/** The address of `other` in a subnet that it shares with `own`, or else its first. */
function seenAs({ subnets }: AddressPlan, own: AddressedMember, other: AddressedMember): string {
  const shared = subnets.filter((subnet) =>
    own.fixedAddresses.some((one) => contains(subnet, one)),
  );
  const near = other.fixedAddresses.find((one) => shared.some((subnet) => contains(subnet, one)));
  return near ?? other.fixedAddresses[0] ?? other.address;
}
