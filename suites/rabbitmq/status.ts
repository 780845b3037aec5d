// Reports a node's role in the main queue, or `running` if the node cannot name the leader.

import type { Links, StatusAnswer } from 'ordeal';
import { withChannel } from './connect.ts';
import { MAIN_QUEUE } from './declare.ts';
import { leadsOverAmqp } from './leader/over-amqp.ts';
import { leaderOverHttp, nameOverHttp } from './leader/over-http.ts';

/** A leader replies from its own state, but a follower waits for a leader that it cannot reach. */
const AMQP_MS = 1_000;
/** The management plugin waits one second for an unreachable replica. */
const HTTP_MS = 2_000;

interface Identity {
  readonly version: string;
  /** The node's name in the management API of RabbitMQ 3. */
  readonly name: string | null;
}

/** By run and node. An error removes the entry, because the node may return in another version. */
const identities = new Map<string, Identity>();

export async function status(node: Links, signal: AbortSignal): Promise<StatusAnswer> {
  const id = `${node.options['session']} ${node.home}`;
  try {
    const known = identities.get(id);
    const version =
      known && hasAmqp1(known.version)
        ? known.version
        : await withChannel(node, signal, async (_, found) => found);
    const name = hasAmqp1(version) ? null : (known?.name ?? (await nameOverHttp(node, signal)));
    identities.set(id, { version, name });
    if (!hasAmqp1(version) && name === null) return { role: 'running', details: { version } };
    const leads = hasAmqp1(version)
      ? await leadsOverAmqp(node, MAIN_QUEUE, AMQP_MS, signal)
      : name === (await leaderOverHttp(node, MAIN_QUEUE, AbortSignal.timeout(HTTP_MS)));
    return { role: leads ? 'leader' : 'follower', details: { version } };
  } catch (error) {
    identities.delete(id);
    throw error;
  }
}

function hasAmqp1(version: string): boolean {
  return Number.parseInt(version, 10) >= 4;
}
