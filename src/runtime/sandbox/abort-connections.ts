// Finds the TCP connections on which a node's data still waits, and aborts them.

import { messageOf } from '../../base/errors.ts';
import type { LinkState } from '../abilities/links.ts';
import type { Agent } from './agent.ts';
import { PROBE_PORT } from './prober.ts';
import type { RunTool } from './run-tool.ts';
import { parseSocketRows } from './socket-rows.ts';

/** Whether the link keeps data at its sender. Delayed data counts as sent. */
export function holdsData({ cut, lossPercent, clogged, bytesPerSecond }: LinkState): boolean {
  return cut || lossPercent > 0 || clogged === true || bytesPerSecond !== undefined;
}

/** The addresses that have not acknowledged this sandbox's data in time. */
export async function retransmittingTo(agent: Pick<Agent, 'read'>): Promise<readonly string[]> {
  // The second table is absent without IPv6.
  const tables = [agent.read('/proc/net/tcp'), agent.read('/proc/net/tcp6').catch(() => '')];
  return parseSocketRows((await Promise.all(tables)).join('\n')).flatMap(
    ({ isRetransmitting, remoteAddress }) => (isRetransmitting ? remoteAddress : []),
  );
}

/** Returns null if they are gone, and otherwise the reason. Ordeal's own probes are spared. */
export async function abortConnections(
  run: RunTool,
  addresses: readonly string[],
): Promise<string | null> {
  const peer = addresses.map((address) => `dst ${address}`).join(' or ');
  const filter = `( ${peer} ) and sport != :${PROBE_PORT} and dport != :${PROBE_PORT}`;
  const ss = (state: string, ...flags: string[]): Promise<string> =>
    run(['ss', ...flags, '--tcp', '--numeric', '--no-header', 'state', state, filter]);
  const established = async (): Promise<readonly string[]> =>
    Array.from((await ss('established')).matchAll(/(\S+) +(\S+) *$/gm), ([, a, b]) => `${a} ${b}`);
  try {
    const before = await established();
    await ss('synchronized', '--kill');
    // `ss` succeeds even if the kernel cannot destroy sockets. A relay accepts new ones at once.
    const isAnyLeft = (await established()).some((ends) => before.includes(ends));
    return isAnyLeft ? 'the kernel cannot destroy sockets (CONFIG_INET_DIAG_DESTROY)' : null;
  } catch (error) {
    return `\`ss\` of iproute2 failed: ${messageOf(error).split('\n')[0]}`;
  }
}
