// Parses /proc/net/tcp, udp, tcp6 and udp6, as a little-endian machine writes them.

export interface SocketRow {
  readonly localAddress: string;
  readonly localPort: number;
  readonly remoteAddress: string;
  readonly remotePort: number;
  readonly state: string;
  /** Whether its oldest unacknowledged data has been sent more than once. */
  readonly isRetransmitting: boolean;
}

/** A UDP socket that is not connected is `closed`. */
export const SOCKET_STATES = { synSent: '02', closed: '07', listening: '0A' } as const;

const ROW = /^ *\d+: (\w{8}|\w{32}):(\w{4}) (\w{8}|\w{32}):(\w{4}) (\w\w)\b(?: \S+ \S+ (\w{8}))?/gm;
/** Java binds IPv4 addresses through IPv6 sockets, and the IPv6 wildcard includes IPv4. */
const MAPPED = /^(?:0{16}FFFF0000|0{24}(?=0{8}))/;

/** IPv4 addresses are dotted. IPv6 addresses have all eight groups of four digits. */
export function parseSocketRows(text: string): readonly SocketRow[] {
  return Array.from(text.matchAll(ROW), (match): SocketRow => {
    const [, local = '', localPort = '', remote = '', remotePort = '', state = ''] = match;
    return {
      localAddress: addressOf(local),
      localPort: Number.parseInt(localPort, 16),
      remoteAddress: addressOf(remote),
      remotePort: Number.parseInt(remotePort, 16),
      state,
      isRetransmitting: Number.parseInt(match[6] ?? '0', 16) > 0,
    };
  });
}

function addressOf(digits: string): string {
  const bytes = Buffer.from(digits.replace(MAPPED, ''), 'hex').swap32();
  return bytes.length === 4 ? bytes.join('.') : bytes.toString('hex').replace(/.{4}(?!$)/g, '$&:');
}
