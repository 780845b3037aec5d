// Reads from the kernel which connections a sandbox has accepted.
//
// A firewall rule without a target matches each SYN-ACK that leaves the sandbox. Its `hashlimit`
// match limits nothing, but keeps one entry for each pair of remote address and local port. This
// records every connection, however short, and costs nothing per data packet. Kernels without that
// match have only their socket tables, in which a closed connection stays for a minute at the end
// that closed it first.

import { isIPv4 } from 'node:net';
import { parseSocketRows, SOCKET_STATES } from './socket-rows.ts';

/** A TCP socket, with IPv4 addresses in dotted form. */
export interface SocketEnds {
  readonly localPort: number;
  readonly remoteAddress: string;
  readonly remotePort: number;
}

export interface SocketTable {
  readonly listening: ReadonlySet<number>;
  /** Connections that were established, including those that are closing. */
  readonly connections: readonly SocketEnds[];
}

const TABLE = 'ordeal-accepted';
export const ACCEPTED_PATH = `/proc/net/ipt_hashlimit/${TABLE}`;
export const SOCKET_PATHS = ['/proc/net/tcp', '/proc/net/tcp6'] as const;

/** Input of `iptables-restore --noflush`. */
export const RECORD_RULES = [
  '*filter',
  [
    '-A OUTPUT ! -o lo -p tcp --tcp-flags SYN,ACK SYN,ACK',
    `-m hashlimit --hashlimit-name ${TABLE} --hashlimit-mode dstip,srcport --hashlimit-upto 1/sec`,
    // The kernel drops packets when the table is full, so the limit is the highest that it allows.
    '--hashlimit-htable-size 256 --hashlimit-htable-max 1048576',
    '--hashlimit-htable-expire 2000000000 --hashlimit-htable-gcinterval 3600000',
  ].join(' '),
  'COMMIT',
  '',
].join('\n');

/** Parses lines such as `1999999 0.0.0.0:5432->198.18.0.10:0 …`. */
export function parseAccepted(text: string): readonly Omit<SocketEnds, 'remotePort'>[] {
  return [...text.matchAll(/^\d+ [\d.]+:(\d+)->([\d.]+):/gm)].map(([, port, address = '']) => ({
    localPort: Number(port),
    remoteAddress: address,
  }));
}

/** No connection was established, or that is no longer known. */
const UNCONNECTED: readonly string[] = [SOCKET_STATES.synSent, SOCKET_STATES.closed];

/** Parses the files of `SOCKET_PATHS`. */
export function parseSockets(text: string): SocketTable {
  const listening = new Set<number>();
  const connections: SocketEnds[] = [];
  for (const { localPort, remoteAddress, remotePort, state } of parseSocketRows(text)) {
    if (state === SOCKET_STATES.listening) listening.add(localPort);
    else if (isIPv4(remoteAddress) && !UNCONNECTED.includes(state)) {
      connections.push({ localPort, remoteAddress, remotePort });
    }
  }
  return { listening, connections };
}
