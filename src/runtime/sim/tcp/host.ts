// The ports and sockets of one simulated machine, which all of its processes share.

import type { UsedLink } from '../../faults.ts';
import { keepAliveTimesOf } from './keep-alive.ts';
import type {
  KeepAliveTimes,
  ListenAddress,
  SocketAddress,
  SocketHandler,
  TcpListener,
  TcpSocket,
  TcpStack,
} from './types.ts';

const EPHEMERAL_PORTS = { first: 32_768, count: 28_232 };

export interface Listener extends ListenAddress {
  readonly owner: TcpStack;
  accept(socket: TcpSocket): SocketHandler;
}

export interface HostSocket extends TcpSocket {
  /** Forgets the connection without sending anything. */
  vanish(): void;
}

export class Host {
  readonly id: string;
  ip: string;
  /** Addresses that it had before, at which nothing answers any more. */
  readonly formerIps = new Set<string>();
  readonly listeners = new Set<Listener>();
  /** Each with the stack of its process. A closed socket stays until its data is acknowledged. */
  readonly sockets = new Map<HostSocket, TcpStack>();
  /** The other hosts from which connections were accepted, once for each port. */
  readonly callers = new Map<string, UsedLink>();
  /** When a process last wrote, by the sending end of the link. Retransmissions do not count. */
  readonly lastWrites = new Map<string, number>();
  /** A host without power does not even answer with RST. */
  isPowered = true;
  keepAlive: KeepAliveTimes = keepAliveTimesOf({});
  #portsIssued = 0;

  constructor(id: string, ip: string) {
    this.id = id;
    this.ip = ip;
  }

  listen(request: Listener): TcpListener | string {
    const listener = { ...request, port: request.port || this.ephemeralPort() };
    const { ip, port } = listener;
    for (const other of this.listeners) {
      if (other.port === port && (covers(other, ip) || covers(listener, other.ip)))
        return 'EADDRINUSE';
    }
    this.listeners.add(listener);
    return { port, close: () => void this.listeners.delete(listener) };
  }

  listenerAt({ ip, port }: SocketAddress): Listener | undefined {
    return [...this.listeners].find((listener) => listener.port === port && covers(listener, ip));
  }

  ephemeralPort(): number {
    const port = EPHEMERAL_PORTS.first + (this.#portsIssued++ % EPHEMERAL_PORTS.count);
    return [...this.listeners].some((each) => each.port === port) ? this.ephemeralPort() : port;
  }

  noteCaller({ id: from }: Host, port: number): void {
    if (from !== this.id) this.callers.set(`${from} ${port}`, { from, to: this.id, port });
  }

  closeAllOf(stack: TcpStack): void {
    for (const listener of this.listeners)
      if (listener.owner === stack) this.listeners.delete(listener);
    for (const [socket, owner] of this.sockets) if (owner === stack) socket.close();
  }

  powerOff(): void {
    this.isPowered = false;
    this.listeners.clear();
    for (const socket of this.sockets.keys()) socket.vanish();
  }
}

function covers(listener: ListenAddress, ip: string): boolean {
  const isIpv6 = ip.includes(':');
  if (listener.ip === '::') return isIpv6 || listener.isIpv6Only !== true;
  return listener.ip === '0.0.0.0' ? !isIpv6 : listener.ip === ip;
}
