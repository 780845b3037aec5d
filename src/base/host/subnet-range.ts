// The setting for the range from which each real run takes a /24. It is an environment variable,
// because the right range depends on the machine's networks, and not on the test.

import { BlockList, isIPv4 } from 'node:net';
import { UsageError } from '../errors.ts';
import { clip } from '../text.ts';

export const SUBNET_VARIABLE = 'ORDEAL_SUBNET_RANGE';
export const SUBNET_REMEDY: string = `set ${SUBNET_VARIABLE} to an unused private range, such as 10.213.0.0/16`;

/** Reserved for benchmarks of network devices (RFC 2544), so few networks use it. */
const DEFAULT_RANGE = '198.18.0.0/15';
/** A route to any other range would hide public hosts or special addresses from this machine. */
const ALLOWED = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', '100.64.0.0/10', DEFAULT_RANGE];

/** In CIDR notation. Throws a `UsageError` if the setting is invalid. */
export function subnetRange(): string {
  const range = process.env[SUBNET_VARIABLE] || DEFAULT_RANGE;
  const expected = unmetExpectation(range);
  if (expected === null) return range;
  throw new UsageError({
    message: `${SUBNET_VARIABLE}: expected ${expected}, got ${JSON.stringify(clip(range, 60))}`,
    hint: SUBNET_REMEDY,
  });
}

/** The variables that pass the setting on to an Ordeal that does not inherit this environment. */
export function subnetEnvironment(): Readonly<Record<string, string>> {
  return process.env[SUBNET_VARIABLE] ? { [SUBNET_VARIABLE]: subnetRange() } : {};
}

function unmetExpectation(range: string): string | null {
  const [, address = '', length] = /^([\d.]+)\/(\d\d?)$/.exec(range) ?? [];
  const bits = Number(length);
  if (!isIPv4(address)) return 'an IPv4 range in CIDR notation';
  if (bits > 24) return 'a /24 or a larger range';
  if (!ALLOWED.some((outer) => isWithin(address, bits, outer)))
    return `a range within one of ${ALLOWED.join(', ')}`;
  const number = address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
  return number % 2 ** (32 - bits) === 0 ? null : `the first address of a /${bits}`;
}

function isWithin(address: string, bits: number, outer: string): boolean {
  const [first = '', length] = outer.split('/');
  const list = new BlockList();
  list.addSubnet(first, Number(length));
  return bits >= Number(length) && list.check(address);
}
