// Runs in the sandbox of a node with fixed addresses. All packets arrive at the node's address in
// the run's network, and go on to its first fixed address. A server that listens on only one of its
// other addresses gets a rule for its port.

import { existsSync, readFileSync } from 'node:fs';
import { isIPv4 } from 'node:net';
import { createRealClock, sleep } from '../../base/clock.ts';
import { readListeners } from './listening-ports.ts';
import { runTool } from './run-tool.ts';
import { parseSocketRows, SOCKET_STATES } from './socket-rows.ts';

export const INBOUND_CHAIN = 'ordeal-inbound';

export interface InboundAddresses {
  /** The command that applies rules. */
  readonly restore: readonly string[];
  /** All that the node has; the first is the default. */
  readonly addresses: readonly string[];
}

export interface Listener {
  readonly protocol: 'tcp' | 'udp';
  readonly address: string;
  readonly port: number;
}

/** For this long, a server that has just begun to listen may seem not to have. */
const POLL_MS = 100;
/** Two changes may leave the number of sockets as it was. */
const POLLS_PER_READ_MAX = 10;
const LISTENING = { tcp: SOCKET_STATES.listening, udp: SOCKET_STATES.closed } as const;

/** The IPv4 listeners in /proc/net/tcp, udp, tcp6 or udp6. */
export function parseListeners(protocol: Listener['protocol'], table: string): readonly Listener[] {
  return parseSocketRows(table)
    .filter(({ state, localAddress }) => state === LISTENING[protocol] && isIPv4(localAddress))
    .map(({ localAddress, localPort }) => ({ protocol, address: localAddress, port: localPort }));
}

/** The whole chain, as input of `iptables-restore --noflush`. */
export function inboundRules(addresses: readonly string[], listeners: readonly Listener[]): string {
  const [first] = addresses;
  const keyOf = ({ protocol, port }: Listener): string => `-p ${protocol} --dport ${port}`;
  const served = new Set(listeners.filter(({ address }) => address === first).map(keyOf));
  const exceptions = listeners
    .filter((listener) => addresses.includes(listener.address) && !served.has(keyOf(listener)))
    .map((one) => `-A ${INBOUND_CHAIN} ${keyOf(one)} -j DNAT --to-destination ${one.address}`);
  return [
    '*nat',
    `:${INBOUND_CHAIN} - [0:0]`,
    ...new Set(exceptions.sort()),
    `-A ${INBOUND_CHAIN} -j DNAT --to-destination ${first}`,
    'COMMIT',
    '',
  ].join('\n');
}

/** Keeps the chain up to date for as long as the agent lives. Rejects where iptables fails. */
export async function followListeners({ restore, addresses }: InboundAddresses): Promise<never> {
  const clock = createRealClock();
  let applied = inboundRules(addresses, []);
  let counted = '';
  for (let polls = 0; ; polls++) {
    const counts = `${textOf('sockstat')}${textOf('sockstat6')}`.match(/inuse \d+/g)?.join() ?? '';
    // The tables take milliseconds to read, and their sizes do not.
    if (counts !== counted || polls % POLLS_PER_READ_MAX === 0) {
      const rules = inboundRules(addresses, [
        ...parseListeners(
          'tcp',
          `${textOf('tcp', readListeners)}\n${textOf('tcp6', readListeners)}`,
        ),
        ...parseListeners('udp', `${textOf('udp')}${textOf('udp6')}`),
      ]);
      if (rules !== applied) await runTool(restore, rules);
      applied = rules;
    }
    counted = counts;
    await sleep(clock, POLL_MS);
  }
}

/** A file of /proc/net; empty where the kernel has no IPv6. */
function textOf(name: string, read = (path: string) => readFileSync(path, 'latin1')): string {
  const path = `/proc/net/${name}`;
  return existsSync(path) ? read(path) : '';
}
