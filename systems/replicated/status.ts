// What replicas say of themselves, whatever protocol they follow.

import type { Json } from '../../src/base/json.ts';
import type { Body } from '../../src/node/types.ts';
import type { NodeStatus, System } from '../../src/system/system.ts';
import { statusOf } from '../wire/status.ts';

/** Asks a node for its status, with these details; null where it gives none in time. */
export function askingFor(...details: readonly string[]): System['status'] {
  return async (access, timeoutMs) => {
    const told = await statusOf(access, timeoutMs);
    return told && readStatus(told, details);
  };
}

/** Reads a `status_ok`, with the details of these names; null where it is none. */
export function readStatus(body: Body, details: readonly string[]): NodeStatus | null {
  const { type, role, leader } = body;
  if (type !== 'status_ok' || typeof role !== 'string') return null;
  const told: Record<string, Json> = {};
  for (const name of details) told[name] = body[name] ?? null;
  return { role, leader: typeof leader === 'string' ? leader : null, details: told };
}

/**
 * Whether a majority of the replicas follows one leader, which is among them. `reign` names the
 * detail that tells one leadership from the next.
 */
export function followOneLeader(
  statuses: ReadonlyMap<string, NodeStatus | null>,
  reign: string,
): boolean {
  for (const [node, status] of statuses) {
    if (status?.role !== 'leader') continue;
    let followers = 0;
    for (const other of statuses.values()) {
      if (other?.leader === node && other.details[reign] === status.details[reign]) followers++;
    }
    if (2 * followers > statuses.size) return true;
  }
  return false;
}

/** Every node answers: all that a cluster without a leader needs. */
export const allAnswer = (statuses: ReadonlyMap<string, NodeStatus | null>): boolean =>
  [...statuses.values()].every((status) => status !== null);
