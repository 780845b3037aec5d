// Aborts a sandbox's TCP connections to a peer.

import { messageOf } from '../../base/errors.ts';
import { PROBE_PORT } from './prober.ts';
import type { RunTool } from './run-tool.ts';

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
