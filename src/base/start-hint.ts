// Remedies for servers that exit at their start because of the way in which Ordeal runs them.

import { plugAndPlayHint } from './node-package.ts';
import { SUBNET_REMEDY } from './subnet-range.ts';

const NO_PRIVATE_ADDRESS = /\bno private IP(?:v4)? address/i;

/** `failure` includes the server's last log line. */
export function startHint(failure: string, directory: string): string | undefined {
  if (!NO_PRIVATE_ADDRESS.test(failure)) return plugAndPlayHint(failure, directory);
  return `the default network, 198.18.0.0/15, is not a private (RFC 1918) range: ${SUBNET_REMEDY}, set the server's bind address, or give a Compose service a private ipv4_address (docs/clusters.md#addresses)`;
}
