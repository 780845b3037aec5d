// HTTP/2 without TLS. Node's native session does the framing, over a simulated socket.

import { afterLoad, beforeLoad, wrap } from './determinism/patching.ts';
import { binding, type Internal, load } from './internals.ts';
import type { Kernel } from './kernel.ts';
import type { RealLoop } from './real-loop.ts';
import { TcpHandle } from './tcp-handle.ts';

const UINT32_MAX = 2 ** 32 - 1;

export function installHttp2(kernel: Kernel, realLoop: RealLoop): void {
  // The native limit on stream resets for each second is measured in the host's time.
  afterLoad('internal/http2/util', (util) =>
    wrap(util, 'updateOptionsBuffer', (call, [options]) =>
      call([{ ...options, streamResetBurst: UINT32_MAX }]),
    ),
  );
  beforeLoad('internal/http2/core', () => {
    acceptSimulatedSockets();
    const { prototype } = binding('http2').Http2Session;
    wrap(prototype, 'consume', (call, [handle]) => {
      realLoop.enable();
      return handle instanceof TcpHandle ? call([asNativeStream(handle)]) : call();
    });
    for (const name of ['ping', 'settings']) reportVirtualDuration(kernel, prototype, name);
    // Native performance entries contain the host's times.
    afterLoad('internal/perf/observe', () => binding('performance').setupObservers(() => null));
  });
}

/**
 * Node.js would hide a socket without a native handle behind an adapter that has no addresses. The
 * HTTP/1 parser reads the same flag, so it is true only for the socket of a session.
 */
function acceptSimulatedSockets(): void {
  const { kBoundSession } = load('internal/stream_base_commons');
  const { owner_symbol } = load('internal/async_hooks').symbols;
  Object.defineProperty(TcpHandle.prototype, 'isStreamBase', {
    get(): boolean {
      return this[owner_symbol]?.[kBoundSession] !== undefined;
    },
  });
}

/** The session takes the data. The socket still gets errors, and all that follows the session. */
function asNativeStream(handle: TcpHandle): object {
  const streams = binding('stream_wrap');
  const state = streams.streamBaseState;
  const stream = new (binding('js_stream').JSStream)();
  const readIntoSocket = handle.onread.bind(handle);
  handle.onread = (buffer) => {
    if (buffer === undefined) return readIntoSocket();
    const offset = state[streams.kArrayBufferOffset];
    stream.readBuffer(new Uint8Array(buffer, offset, state[streams.kReadBytesOrError]));
    return undefined;
  };
  return Object.assign(stream, {
    onread: readIntoSocket,
    isClosing: () => false,
    onreadstart: () => handle.readStart(),
    onreadstop: () => handle.readStop(),
    onwrite(request: object, chunks: Uint8Array[]): unknown {
      const oncomplete = (status: number): void => stream.finishWrite(request, status);
      const status = handle.writev({ oncomplete }, chunks, true);
      if (status === 0 && !state[streams.kLastWriteWasAsync]) process.nextTick(oncomplete, 0);
      return status;
    },
  });
}

function reportVirtualDuration(kernel: Kernel, prototype: Internal, name: string): void {
  wrap(prototype, name, (call, args) => {
    const startMs = kernel.monotonicMs();
    const callback = (isAcknowledged: boolean, _hostMs: number, payload: unknown): void =>
      args.at(-1)(isAcknowledged, kernel.monotonicMs() - startMs, payload);
    return call([...args.slice(0, -1), callback]);
  });
}
