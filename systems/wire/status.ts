// Asks a node how it is, in the words that all bundled systems share.

import type { Body } from '../../src/node/types.ts';
import type { NodeAccess } from '../../src/system/node-access.ts';

/** What the node answers; null where it gives no status in time. */
export async function statusOf(access: NodeAccess, timeoutMs: number): Promise<Body | null> {
  const connection = await access.connect();
  const reply = await connection.request({ type: 'status' }, timeoutMs);
  return reply.kind === 'reply' && reply.body.type === 'status_ok' ? reply.body : null;
}
