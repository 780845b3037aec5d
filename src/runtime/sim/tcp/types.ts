// Simulated TCP, as one process sees it. Handlers are called from events of the simulation, never
// from within a call to the stack or a socket, and also while the process is paused.

export interface SocketAddress {
  readonly ip: string;
  readonly port: number;
}

export interface ListenAddress extends SocketAddress {
  /** By default, a listener on `::` accepts IPv4 connections too. */
  readonly isIpv6Only?: boolean;
}

/** Names are in lower case. Null: the name is outside the simulation. */
export interface Resolver {
  /** Reads `/etc/hosts`, then asks the DNS server. */
  lookup(name: string): readonly string[] | null;
  /** Asks only the DNS server. */
  query(name: string): readonly string[] | null;
  /** The names of an address. */
  reverse(ip: string): readonly string[] | null;
}

export interface KeepAliveTimes {
  /** The silence before the first probe. */
  readonly idleMs: number;
  readonly intervalMs: number;
  /** The number of unanswered probes after which the connection fails. */
  readonly probes: number;
}

/** For each number, 0 selects the host's default. */
export interface TcpOptions extends KeepAliveTimes {
  readonly keepsAlive: boolean;
  /** `TCP_USER_TIMEOUT`, which replaces the limits on retransmissions and probes. */
  readonly userTimeoutMs: number;
}

export interface TcpStack {
  readonly ip: string;
  readonly names: Resolver;
  /** Port 0 selects a free port. Returns an error code, such as `EADDRINUSE`, if it fails. */
  listen(at: ListenAddress, accept: (socket: TcpSocket) => SocketHandler): TcpListener | string;
  /** Null if the address is outside the simulation. */
  connect(to: SocketAddress, handler: SocketHandler, localPort?: number): TcpSocket | null;
  /** The process has ended. After a power loss, `isSilent` leaves its peers half-open. */
  close(isSilent: boolean): void;
}

export interface TcpListener {
  readonly port: number;
  close(): void;
}

export interface TcpSocket {
  readonly local: SocketAddress;
  readonly remote: SocketAddress;
  /**
   * Always takes the bytes. Returns false if the send buffer is now full; `drained` follows. Until
   * then, `close` discards the part of a cancellable write that a kernel would not have taken.
   */
  write(bytes: Uint8Array, isCancellable?: boolean): boolean;
  /** The process has read this many received bytes, which reopens the receive window. */
  consumed(bytes: number): void;
  /** Sends FIN after the buffered bytes. */
  shutdown(): void;
  /** Like `shutdown`, but unconsumed or further data causes RST. No handler is called afterwards. */
  close(): void;
  reset(): void;
  setOptions(changed: Partial<TcpOptions>): void;
}

export interface SocketHandler {
  connected?(): void;
  data(bytes: Uint8Array): void;
  drained?(): void;
  /** The peer sent FIN. */
  ended(): void;
  /** The connection is gone: `ECONNREFUSED`, `ECONNRESET`, `EHOSTUNREACH` or `ETIMEDOUT`. */
  failed(code: string): void;
}
