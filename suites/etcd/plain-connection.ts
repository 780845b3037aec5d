// Pooled HTTP/1.1 connections without TLS, for requests that have one response. `node:http` would
// take a third of the main process's CPU time in a gate. A request is never sent twice.

import { connect, type Socket } from 'node:net';
import { ResponseReader, type WholeResponse } from './response-reader.ts';

/** Idle connections are closed, because the address of a node may soon belong to another cluster. */
export const IDLE_MS = 4_000;

export interface SingleRequest {
  readonly path: string;
  /** Absent for a GET request. */
  readonly body?: object;
  readonly token?: string;
  readonly signal?: AbortSignal | undefined;
}

interface Pending {
  readonly reader: ResponseReader;
  readonly signal: AbortSignal | undefined;
  resolve(response: WholeResponse): void;
  reject(error: unknown): void;
}

/** By URL, the most recently used last. */
const idle = new Map<string, PlainConnection[]>();
/** Each read is copied at once, so all connections share it. */
const buffer = Buffer.alloc(64 * 1024);

export function requestPlain(url: string, request: SingleRequest): Promise<WholeResponse> {
  request.signal?.throwIfAborted();
  return (idle.get(url)?.pop() ?? new PlainConnection(url)).send(request);
}

class PlainConnection {
  readonly #url: string;
  readonly #host: string;
  readonly #socket: Socket;
  readonly #abort = (): void => this.#fail(this.#pending?.signal?.reason);
  #pending: Pending | null = null;

  constructor(url: string) {
    const { host, hostname, port } = new URL(url);
    this.#url = url;
    this.#host = host;
    this.#socket = connect({
      host: hostname.replace(/^\[|\]$/g, ''),
      port: Number(port || 80),
      noDelay: true,
      timeout: IDLE_MS,
      onread: { buffer, callback: (length) => this.#read(buffer.toString('latin1', 0, length)) },
    })
      .on('error', (error) => this.#fail(error))
      .on('end', () => this.#ended())
      .on('timeout', () => this.#pending === null && this.#close());
  }

  send({ path, body, token, signal }: SingleRequest): Promise<WholeResponse> {
    const text = body === undefined ? '' : JSON.stringify(body);
    const start = `${body === undefined ? 'GET' : 'POST'} ${path} HTTP/1.1\r\nHost: ${this.#host}\r\n`;
    const login = token ? `Authorization: ${token}\r\n` : '';
    const length = `Content-Length: ${Buffer.byteLength(text)}\r\n`;
    return new Promise((resolve, reject) => {
      this.#pending = { reader: new ResponseReader(), signal, resolve, reject };
      signal?.addEventListener('abort', this.#abort);
      this.#socket.ref().write(`${start}${login}${length}\r\n${text}`);
    });
  }

  /** Returns true, so that the socket keeps reading. */
  #read(bytes: string): true {
    try {
      // Bytes that no request awaits must not become the response to the next one.
      if (this.#pending === null) this.#close();
      const response = this.#pending?.reader.add(bytes);
      if (response) this.#succeed(response);
    } catch (error) {
      this.#fail(error);
    }
    return true;
  }

  #ended(): void {
    const response = this.#pending?.reader.end();
    if (response) this.#succeed(response);
    else this.#fail(Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' }));
  }

  #succeed(response: WholeResponse): void {
    this.#takePending()?.resolve(response);
    if (response.isReusable) {
      this.#socket.unref();
      idle.set(this.#url, [...(idle.get(this.#url) ?? []), this]);
    } else this.#close();
  }

  #fail(error: unknown): void {
    this.#takePending()?.reject(error);
    this.#close();
  }

  #takePending(): Pending | null {
    const pending = this.#pending;
    this.#pending = null;
    pending?.signal?.removeEventListener('abort', this.#abort);
    return pending;
  }

  #close(): void {
    this.#socket.destroy();
    const others = idle.get(this.#url)?.filter((other) => other !== this) ?? [];
    if (others.length === 0) idle.delete(this.#url);
    else idle.set(this.#url, others);
  }
}
