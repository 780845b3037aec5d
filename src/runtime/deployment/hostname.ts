// The default host name of a node.

import type { NodeId } from '../../node/types.ts';

/** Host names allow letters, digits and hyphens. */
export function hostnameOf(id: NodeId): string {
  return id.replace(/[^A-Za-z0-9-]/g, '-').slice(0, 63);
}
