// What replicas say of themselves, as every system that is built on them asks for it.

import type { Body } from '../../../src/node/types.ts';
import type { NodeAccess } from '../../../src/system/node-access.ts';
import type { NodeStatus } from '../../../src/system/system.ts';
import { followOneLeader, readStatus } from '../../replicated/status.ts';
import { statusOf } from '../../wire/status.ts';

const DETAILS = ['term', 'commit', 'applied', 'last_index', 'snapshot_index'] as const;

/** Asks a node for its status; null where it gives none in time. */
export async function askReplicaStatus(
  access: NodeAccess,
  timeoutMs: number,
): Promise<NodeStatus | null> {
  const told = await statusOf(access, timeoutMs);
  return told && readReplicaStatus(told);
}

/** Reads a `status_ok`; `more` names the details that the system adds. Null where it is none. */
export function readReplicaStatus(body: Body, more: readonly string[] = []): NodeStatus | null {
  return typeof body['term'] === 'number' ? readStatus(body, [...DETAILS, ...more]) : null;
}

/** A majority of the replicas follows one leader in one term, and that leader is among them. */
export function followsOneLeader(statuses: ReadonlyMap<string, NodeStatus | null>): boolean {
  return followOneLeader(statuses, 'term');
}
