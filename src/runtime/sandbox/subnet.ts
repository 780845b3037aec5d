// The addresses of a run's network, which is one /24 of the configured range.

import { isIPv4 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { assert } from '../../base/errors.ts';
import { subnetRange } from '../../base/host/subnet-range.ts';
import { shortHash } from '../../base/short-hash.ts';

/** Four parts of an IPv4 network `a.b.c.0/24`, as text: `198.18.7`. */
export interface Subnet {
  readonly prefix: string;
  /** `198.18.7.0/24` */
  readonly cidr: string;
  readonly gateway: string;
}

/** The number of subnets to try, because another run may take one at the same moment. */
const TRIES_MAX = 32;
/** The first node's last part; 1 is the gateway. */
const FIRST_NODE = 10;
/** More nodes than this do not fit into one network. */
export const NODE_COUNT_MAX = 240;

/** All subnets of the range. The first depends on the run, so that concurrent runs rarely collide. */
export function candidateSubnets(runId: string): readonly Subnet[] {
  const range = parse(subnetRange());
  assert(range !== null, 'the range was validated');
  const count = 2 ** (24 - range.bits);
  const start = Number.parseInt(shortHash(runId).slice(0, 6), 16);
  return Array.from({ length: count }, (_, offset) => {
    const address = range.address + 256 * ((start + offset) % count);
    const prefix = [24, 16, 8].map((shift) => (address >>> shift) & 255).join('.');
    return { prefix, cidr: `${prefix}.0/24`, gateway: `${prefix}.1` };
  });
}

/** The first candidates that overlap neither `reserved` nor an interface, such as a VPN's. */
export function freeSubnets(runId: string, reserved: readonly string[] = []): readonly Subnet[] {
  const local = Object.values(networkInterfaces()).flatMap((list = []) =>
    list.flatMap(({ cidr }) => cidr ?? []),
  );
  const taken = [...reserved, ...local];
  const free: Subnet[] = [];
  for (const subnet of candidateSubnets(runId)) {
    if (!taken.some((cidr) => overlaps(subnet, cidr))) free.push(subnet);
    if (free.length === TRIES_MAX) break;
  }
  return free;
}

/** The address from which the tunnel connects to the nodes. */
export function tunnelAddress(subnet: Subnet): string {
  return `${subnet.prefix}.2`;
}

/** The address that stands in for the host. No container has it. */
export function hostGatewayAddress(subnet: Subnet): string {
  return `${subnet.prefix}.3`;
}

/** The address of the node with this index. */
export function nodeAddress(subnet: Subnet, index: number): string {
  return `${subnet.prefix}.${FIRST_NODE + index}`;
}

/**
 * The address to which one of `members` moves. Each member cycles through its own share of the
 * subnet, so an address never passes from one service to another.
 */
export function nextAddress(address: string, members: number): string {
  return address.replace(/\d+$/, (last) => {
    const index = Number(last) - FIRST_NODE + members;
    return String(FIRST_NODE + (index < NODE_COUNT_MAX ? index : index % members));
  });
}

/** Whether a network in CIDR notation, such as `10.0.0.0/8`, shares addresses with a subnet. */
export function overlaps(subnet: Pick<Subnet, 'cidr'>, cidr: string): boolean {
  const own = parse(subnet.cidr);
  const other = parse(cidr);
  if (own === null || other === null) return false;
  const bits = Math.min(own.bits, other.bits);
  const shift = 2 ** (32 - bits);
  return Math.floor(own.address / shift) === Math.floor(other.address / shift);
}

/** Whether a text is an IPv4 network in CIDR notation. */
export function isSubnet(cidr: string): boolean {
  return isIPv4(cidr.split('/')[0] ?? '') && (parse(cidr)?.bits ?? 33) <= 32;
}

export function contains(cidr: string, address: string): boolean {
  return overlaps({ cidr }, `${address}/32`);
}

/** At most `count` addresses of a network, from the one after its gateway on. */
export function addressesIn(cidr: string, count: number): readonly string[] {
  const { address, bits } = parse(cidr) ?? { address: 0, bits: 32 };
  const size = 2 ** (32 - bits);
  const first = address - (address % size) + 2;
  // Three are taken: those of the network, of its gateway and of broadcasts.
  return Array.from({ length: Math.min(count, size - 3) }, (_, index) =>
    [24, 16, 8, 0].map((shift) => ((first + index) >>> shift) & 255).join('.'),
  );
}

function parse(cidr: string): { readonly address: number; readonly bits: number } | null {
  const match = /^(\d+)\.(\d+)\.(\d+)\.(\d+)\/(\d+)$/.exec(cidr);
  if (match === null) return null;
  const [a = 0, b = 0, c = 0, d = 0, bits = 0] = match.slice(1).map(Number);
  return { address: ((a * 256 + b) * 256 + c) * 256 + d, bits };
}
