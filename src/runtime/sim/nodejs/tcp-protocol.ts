// The messages between the two halves of the TCP device. The worker numbers its listeners and
// outgoing sockets from 1 up; the simulator numbers accepted sockets from -1 down.

import type { ListenAddress, Resolver, SocketAddress, TcpOptions } from '../tcp/types.ts';

export type TcpCommand =
  /** A call that returns the resolver's answer. */
  | { readonly type: 'resolve'; readonly method: keyof Resolver; readonly name: string }
  /** A call that returns the port, or an error code. */
  | { readonly type: 'listen'; readonly id: number; readonly at: ListenAddress }
  | {
      readonly type: 'connect';
      readonly id: number;
      readonly to: SocketAddress;
      readonly localPort: number;
    }
  /** With `confirm`, a `written` event follows once the send buffer has room. */
  | {
      readonly type: 'write';
      readonly id: number;
      readonly bytes: Uint8Array;
      readonly confirm: boolean;
    }
  | { readonly type: 'consumed'; readonly id: number; readonly count: number }
  | { readonly type: 'options'; readonly id: number; readonly options: Partial<TcpOptions> }
  | { readonly type: 'shutdown' | 'close' | 'reset'; readonly id: number };

export interface Addresses {
  readonly local: SocketAddress;
  readonly remote: SocketAddress;
}

export type TcpEvent = { readonly id: number } & (
  | ({ readonly type: 'accepted'; readonly socket: number } & Addresses)
  | ({ readonly type: 'connected' } & Addresses)
  | { readonly type: 'outside'; readonly to: SocketAddress }
  | { readonly type: 'data'; readonly bytes: Uint8Array }
  | { readonly type: 'written' | 'ended' }
  | { readonly type: 'failed'; readonly code: string }
);
