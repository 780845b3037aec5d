// `headersTimeout` and `requestTimeout` in virtual time. An HTTP server's native list of connections
// uses the host's clock, and is sorted by that clock and by memory addresses.

import { binding, type Internal, replace } from './internals.ts';
import type { Kernel } from './kernel.ts';

export function installHttpTimeouts(kernel: Kernel): void {
  const http = binding('http_parser');
  const { HTTPParser, ConnectionsList: NativeList } = http;
  const { initialize } = HTTPParser.prototype;
  /** When each parser's connection was accepted, or its last request began. */
  const starts = new WeakMap<object, { readonly order: number; readonly ms: number }>();
  const reported = new WeakSet<object>();
  let count = 0;
  const start = (parser: object): void => {
    starts.set(parser, { order: count++, ms: kernel.monotonicMs() });
    reported.delete(parser);
  };
  const sorted = (parsers: Internal[]): Internal[] =>
    parsers.sort((a, b) => (starts.get(a)?.order ?? 0) - (starts.get(b)?.order ?? 0));

  class ConnectionsList extends NativeList {
    all(): Internal[] {
      return sorted(super.all());
    }

    idle(): Internal[] {
      return sorted(super.idle());
    }

    expired(headersTimeoutMs: number, requestTimeoutMs: number): Internal[] {
      const now = kernel.monotonicMs();
      const idle = new Set(super.idle());
      const expired = this.all().filter((parser) => {
        if (idle.has(parser) || reported.has(parser)) return false;
        const ageMs = now - (starts.get(parser)?.ms ?? now);
        const exceeds = (limitMs: number): boolean => limitMs > 0 && ageMs > limitMs;
        const readsBody = parser.incoming?.complete === false;
        return exceeds(requestTimeoutMs) || (!readsBody && exceeds(headersTimeoutMs));
      });
      for (const parser of expired) reported.add(parser);
      return expired;
    }
  }

  replace(http, { ConnectionsList });
  replace(HTTPParser.prototype, {
    initialize(this: Internal, ...args: unknown[]): void {
      initialize.apply(this, args);
      if (!args.some((arg) => arg instanceof ConnectionsList)) return;
      start(this);
      this[HTTPParser.kOnMessageBegin] = () => start(this);
    },
  });
}
