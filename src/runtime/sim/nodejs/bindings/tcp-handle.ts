// A replacement for the native TCP handle, which is either a listener or a socket. Node.js calls the
// public methods, and expects 0 or a negative libuv error number from most of them.

import { joinBytes } from '../../tcp/join-bytes.ts';
import type { ListenAddress, SocketAddress, TcpOptions } from '../../tcp/types.ts';
import type { Addresses, TcpCommand, TcpEvent } from '../tcp-protocol.ts';
import { binding, type Internal, load } from './internals.ts';
import type { DevicePort, Kernel } from './kernel.ts';

const READ_BYTES_MAX = 64 * 1024;
/** Writes complete at once, but one in this many bytes waits for room in the send buffer. */
const UNCONFIRMED_BYTES_MAX = 256 * 1024;
/** A program that retries a refused address at once must not stop virtual time. */
const REFUSAL_NS = 1_000_000;

const { AsyncResource }: typeof import('node:async_hooks') = load('async_hooks');
const uv = binding('uv');
const streams = binding('stream_wrap');

export interface HandleTable {
  readonly kernel: Kernel;
  readonly port: DevicePort<null, TcpCommand>;
  readonly handles: Map<number, TcpHandle>;
  lastId: number;
  create(): TcpHandle;
}

type Completion = (status: number) => void;
/** A status. Newer releases pass no request, and expect one back if the write completes later. */
type WriteResult = number | object;

export class TcpHandle {
  readonly fd = -1;
  bytesRead = 0;
  bytesWritten = 0;
  writeQueueSize = 0;
  declare onread: (buffer?: ArrayBufferLike) => Uint8Array | undefined;
  declare onconnection: (status: number, handle: TcpHandle) => void;
  readonly #table: HandleTable;
  readonly #provider: string;
  #scope: InstanceType<typeof AsyncResource>;
  #id = 0;
  #local: ListenAddress | null = null;
  #remote: SocketAddress | null = null;
  #isIpv6 = false;
  #hasRef = true;
  #isListening = false;
  #isReading = false;
  #isClosed = false;
  /** Unread data, which may end with an error number such as EOF. */
  readonly #unread: (Uint8Array | number)[] = [];
  #hasEnded = false;
  #userBuffer: Uint8Array | null = null;
  #keepAlive: Partial<TcpOptions> | null = null;
  #unconfirmedBytes = 0;
  #writeError = 0;
  /** Completes the connect or write in progress. Node.js has at most one for each socket. */
  #pending: Completion | null = null;

  constructor(table: HandleTable, provider: string) {
    this.#table = table;
    this.#provider = provider;
    this.#scope = new AsyncResource(provider);
  }

  receive(event: TcpEvent): void {
    switch (event.type) {
      case 'accepted':
        this.#accept(event.socket, event);
        break;
      case 'connected':
        this.#establish(event);
        this.#complete(0);
        break;
      case 'outside': {
        const { ip, port } = event.to;
        this.#table.kernel.refuse(`the outside address ${this.#isIpv6 ? `[${ip}]` : ip}:${port}`);
        this.#table.kernel.later(REFUSAL_NS, () => this.#complete(uv.UV_ENETUNREACH));
        break;
      }
      case 'written':
        this.#complete(0);
        break;
      case 'data':
        this.#unread.push(event.bytes);
        this.#read();
        break;
      case 'ended':
        this.#endReading(uv.UV_EOF);
        break;
      case 'failed':
        this.#fail(uv[`UV_${event.code}`]);
    }
  }

  getAsyncId(): number {
    return this.#scope.asyncId();
  }

  getProviderType(): number {
    return binding('async_wrap').Providers[this.#provider];
  }

  asyncReset(): void {
    this.#scope = new AsyncResource(this.#provider);
  }

  ref(): void {
    this.#hasRef = true;
    this.#updateLiveness();
  }

  unref(): void {
    this.#hasRef = false;
    this.#updateLiveness();
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  open(): never {
    throw this.#table.kernel.refuse('a socket from a file descriptor');
  }

  bind(ip: string, port = 0): number {
    this.#local = { ip, port };
    return 0;
  }

  bind6(ip: string, port = 0, flags = 0): number {
    const isIpv6Only = (flags & binding('tcp_wrap').constants.UV_TCP_IPV6ONLY) !== 0;
    this.#local = { ip: canonical(ip), port, isIpv6Only };
    this.#isIpv6 = true;
    return 0;
  }

  listen(): number {
    if (this.#isListening) return 0;
    const at = this.#local ?? { ip: '0.0.0.0', port: 0 };
    this.#register(++this.#table.lastId);
    const port = this.#table.port.call<number | string>({ type: 'listen', id: this.#id, at });
    if (typeof port === 'string') return uv[`UV_${port}`];
    this.#local = { ip: at.ip, port };
    this.#isListening = true;
    this.#updateLiveness();
    return 0;
  }

  connect(request: Internal, ip: string, port: number): number {
    if (this.#id !== 0) return this.#remote === null ? uv.UV_EALREADY : uv.UV_EISCONN;
    this.#register(++this.#table.lastId);
    const localPort = this.#local?.port ?? 0;
    this.#table.port.send({ type: 'connect', id: this.#id, to: { ip, port }, localPort });
    this.#await('TCPCONNECTWRAP', (status) =>
      request.oncomplete(status, this, request, status === 0, status === 0),
    );
    return 0;
  }

  connect6(request: Internal, ip: string, port: number): number {
    this.#isIpv6 = true;
    return this.connect(request, canonical(ip), port);
  }

  getsockname(out: object): number {
    return this.#describe(this.#local, out);
  }

  getpeername(out: object): number {
    return this.#describe(this.#remote, out);
  }

  /** Nagle's algorithm is not simulated. */
  setNoDelay(): number {
    return 0;
  }

  /** The defaults are libuv's. Without a delay, it sets none of the times. */
  setKeepAlive(keepsAlive: boolean, seconds: number, intervalSeconds = 1, probes = 10): number {
    const times = { idleMs: 1_000 * seconds, intervalMs: 1_000 * intervalSeconds, probes };
    this.#keepAlive = { keepsAlive, ...(seconds > 0 && intervalSeconds >= 0 && times) };
    if (this.#remote !== null) this.#sendKeepAlive();
    return 0;
  }

  hasPendingRead(): boolean {
    return this.#unread.length > 0;
  }

  useUserBuffer(buffer: Uint8Array): void {
    this.#userBuffer = buffer;
  }

  readStart(): number {
    this.#isReading = true;
    this.#updateLiveness();
    this.#readLater();
    return 0;
  }

  readStop(): number {
    this.#isReading = false;
    this.#updateLiveness();
    return 0;
  }

  writeBuffer(request: Internal, bytes: Uint8Array): WriteResult {
    return this.#write(request, [bytes]);
  }

  writeUtf8String(request: Internal, text: string): WriteResult {
    return this.#write(request, [Buffer.from(text)]);
  }

  writeLatin1String(request: Internal, text: string): WriteResult {
    return this.#write(request, [Buffer.from(text, 'latin1')]);
  }

  writeAsciiString(request: Internal, text: string): WriteResult {
    return this.writeLatin1String(request, text);
  }

  writeUcs2String(request: Internal, text: string): WriteResult {
    return this.#write(request, [Buffer.from(text, 'ucs2')]);
  }

  /** Unless all chunks are buffers, each is followed by its encoding. */
  writev(request: Internal, chunks: Internal[], areBuffers: boolean): WriteResult {
    const pieces: Uint8Array[] = [];
    for (let at = 0; at < chunks.length; at += areBuffers ? 1 : 2) {
      const chunk = chunks[at];
      pieces.push(typeof chunk === 'string' ? Buffer.from(chunk, chunks[at + 1]) : chunk);
    }
    return this.#write(request, pieces);
  }

  shutdown(request: Internal): number {
    if (this.#remote === null) return uv.UV_ENOTCONN;
    this.#writeError = uv.UV_EPIPE;
    this.#table.port.send({ type: 'shutdown', id: this.#id });
    this.#table.kernel.later(0, () => request.oncomplete(0));
    return 0;
  }

  close(callback?: () => void): void {
    this.#close('close', callback);
  }

  reset(callback?: () => void): number {
    this.#close('reset', callback);
    return 0;
  }

  #close(type: 'close' | 'reset', callback: (() => void) | undefined): void {
    if (this.#isClosed) return;
    const { kernel, port, handles } = this.#table;
    this.#isClosed = true;
    this.#writeError = uv.UV_EBADF;
    this.#unread.length = 0;
    this.#updateLiveness();
    if (handles.delete(this.#id)) port.send({ type, id: this.#id });
    if (this.#pending !== null) kernel.later(0, () => this.#complete(uv.UV_ECANCELED));
    if (callback !== undefined) kernel.later(0, () => this.#scope.runInAsyncScope(callback, this));
  }

  #register(id: number): void {
    this.#id = id;
    this.#table.handles.set(id, this);
  }

  #accept(id: number, addresses: Addresses): void {
    const handle = this.#table.create();
    handle.#isIpv6 = this.#isIpv6;
    handle.#register(id);
    handle.#establish(addresses);
    this.#scope.runInAsyncScope(this.onconnection, this, 0, handle);
  }

  #establish({ local, remote }: Addresses): void {
    this.#local = local;
    this.#remote = remote;
    this.#sendKeepAlive();
  }

  #sendKeepAlive(): void {
    if (this.#keepAlive === null) return;
    this.#table.port.send({ type: 'options', id: this.#id, options: this.#keepAlive });
  }

  #describe(at: SocketAddress | null, out: object): number {
    if (at === null) return uv.UV_ENOTCONN;
    const address = this.#isIpv6 && !at.ip.includes(':') ? `::ffff:${at.ip}` : at.ip;
    Object.assign(out, { address, family: this.#isIpv6 ? 'IPv6' : 'IPv4', port: at.port });
    return 0;
  }

  #write(request: Internal, pieces: readonly Uint8Array[]): WriteResult {
    if (this.#writeError !== 0) return this.#writeError;
    const bytes = joinBytes(pieces);
    this.bytesWritten += bytes.length;
    this.#unconfirmedBytes += bytes.length;
    const confirm = this.#unconfirmedBytes > UNCONFIRMED_BYTES_MAX;
    const created = confirm && request === null ? { writeStatus: null } : null;
    if (confirm) {
      this.#unconfirmedBytes = 0;
      this.writeQueueSize = bytes.length;
      this.#await('WRITEWRAP', (status) => (request ?? created).oncomplete(status));
    }
    streams.streamBaseState[streams.kBytesWritten] = bytes.length;
    streams.streamBaseState[streams.kLastWriteWasAsync] = Number(confirm);
    if (bytes.length > 0) this.#table.port.send({ type: 'write', id: this.#id, bytes, confirm });
    return created ?? 0;
  }

  #await(provider: string, completion: Completion): void {
    this.#pending = AsyncResource.bind(completion, provider);
    this.#updateLiveness();
  }

  #complete(status: number): void {
    const completion = this.#pending;
    this.#pending = null;
    this.writeQueueSize = 0;
    this.#updateLiveness();
    completion?.(status);
  }

  #fail(error: number): void {
    // After FIN, only a write notices a reset.
    this.#writeError = this.#hasEnded && error === uv.UV_ECONNRESET ? uv.UV_EPIPE : error;
    if (this.#remote !== null) this.#endReading(error);
    if (!this.#isClosed) this.#complete(this.#writeError);
  }

  #endReading(status: number): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#unread.push(status);
    this.#read();
  }

  #readLater(): void {
    if (this.#unread.length > 0) this.#table.kernel.later(0, () => this.#read());
  }

  /** One read for each callback of the event loop, so that ticks and promises run between reads. */
  #read(): void {
    const next = this.#isReading ? this.#unread.shift() : undefined;
    if (next === undefined) return;
    const bytes = typeof next === 'number' ? undefined : this.#consume(next);
    if (bytes === undefined) this.#updateLiveness();
    this.#readLater();
    streams.streamBaseState[streams.kReadBytesOrError] = bytes?.length ?? next;
    streams.streamBaseState[streams.kArrayBufferOffset] = bytes?.byteOffset ?? 0;
    const nextBuffer = this.#scope.runInAsyncScope(this.onread, this, bytes?.buffer);
    if (nextBuffer !== undefined) this.#userBuffer = nextBuffer;
  }

  #consume(chunk: Uint8Array): Uint8Array {
    const bytes = chunk.subarray(0, this.#userBuffer?.length ?? READ_BYTES_MAX);
    if (bytes.length < chunk.length) this.#unread.unshift(chunk.subarray(bytes.length));
    this.#userBuffer?.set(bytes);
    this.bytesRead += bytes.length;
    this.#table.port.send({ type: 'consumed', id: this.#id, count: bytes.length });
    return bytes;
  }

  /** As in libuv, a pending request keeps the process alive even after `unref`. */
  #updateLiveness(): void {
    const awaitsData = this.#isReading && (!this.#hasEnded || this.#unread.length > 0);
    const isActive = this.#pending !== null || (this.#hasRef && (this.#isListening || awaitsData));
    this.#table.kernel.keepAlive(this, isActive && !this.#isClosed);
  }
}

/** Such as `::` for `::0`. */
function canonical(ip: string): string {
  return binding('cares_wrap').canonicalizeIP(ip) ?? ip;
}
