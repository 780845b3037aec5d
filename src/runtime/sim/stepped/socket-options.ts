// Applies the `setsockopt` calls of a stepped server to a simulated connection.

import type { TcpOptions } from '../tcp/types.ts';

/** The numbers with which the preloaded library reports the options. */
export const SOCKET_OPTION = { keepalive: 0, idle: 1, interval: 2, probes: 3, timeout: 4 } as const;

/** `value` is in the unit of `setsockopt`. */
export function tcpOptionsOf(option: number, value: number): Partial<TcpOptions> {
  switch (option) {
    case SOCKET_OPTION.keepalive:
      return { keepsAlive: value !== 0 };
    case SOCKET_OPTION.idle:
      return { idleMs: value * 1_000 };
    case SOCKET_OPTION.interval:
      return { intervalMs: value * 1_000 };
    case SOCKET_OPTION.probes:
      return { probes: value };
    default:
      return { userTimeoutMs: value };
  }
}
